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
containerRuntime:
  containerd:
    registries:
      registry.example.com: {mirrors: [https://a.example.com]}
      "registry.example.com:443": {mirrors: [https://b.example.com]}
