apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.34.4
cloudProvider:
  none: {}
clusterNetwork:
  cni:
    external: {}
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
proxy:
  noProxy: "*.example.com;<local>"
