apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.36.3
cloudProvider:
  aws: {}
clusterNetwork:
  serviceDomainName: corp.example
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
