apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
controlPlane:
  hosts:
    - publicAddress: 192.0.2.1
      privateAddress: 10.0.0.1
clusterNetwork:
  cni:
    cilium:
      kubeProxyReplacement: probe
