apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.29.9
cloudProvider:
  none: {}
clusterNetwork:
  cni:
    external: {}
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
