apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: shop-east
versions:
  kubernetes: 1.35.4
cloudProvider:
  none: {}
controlPlane:
  hosts:
    - publicAddress: 192.0.2.21
      hostname: shop-east-1
      sshUsername: ubuntu
