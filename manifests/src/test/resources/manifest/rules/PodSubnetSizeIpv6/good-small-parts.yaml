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
  ipFamily: IPv4+IPv6
  podSubnetIPv6: fd01::/72
  nodeCIDRMaskSizeIPv6: 80
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
      ipv6Addresses: ["2001:db8::11"]
