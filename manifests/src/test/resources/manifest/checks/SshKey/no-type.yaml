apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.34.4
cloudProvider:
  aws: {}
clusterNetwork:
  cni:
    external: {}
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
dynamicWorkers:
  - name: pool
    replicas: 1
    providerSpec: {sshPublicKeys: [AAAAC3NzaC1lZDI1NTE5AAAAI]}
