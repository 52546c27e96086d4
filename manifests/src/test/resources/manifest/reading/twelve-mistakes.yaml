apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: My_Cluster
versions:
  kubernetes: 1.20.0
cloudProvider:
  nonne: {}
clusterNetwork:
  podSubnet: 10.244.0.0/40
  nodePortRange: 30000
  cni: {}
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
      sshPort: abc
      sshPort: 22
    - publicAddress: 203.0.113.11
      operatingSystem: debain
registryConfiguration:
  insecureRegistry: true
apiEndpoint:
  port: 70000
