apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.34.4
cloudProvider:
  vsphere: {}
  cloudConfig: env:CLOUD_CONFIG
  csiConfig: env:CSI_CONFIG
clusterNetwork:
  cni:
    external: {}
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
dynamicWorkers:
  - name: pool
    replicas: 1
    providerSpec:
      network: {cidr: 192.0.2.20/24, gateway: 192.0.2.1, dns: {servers: [192.0.2.53]}, ipFamily: IPv6}
