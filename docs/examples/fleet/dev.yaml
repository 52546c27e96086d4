apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: dev
versions:
  kubernetes: 1.35.4
cloudProvider:
  none: {}
controlPlane:
  hosts:
    - publicAddress: 192.0.2.11
      hostname: dev-1
      sshUsername: ubuntu
