apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: blue
versions: {kubernetes: 1.34.4}
cloudProvider: {vsphere: {}, cloudConfig: "env:CLOUD_CONFIG", csiConfig: "env:CSI_CONFIG"}
controlPlane: {hosts: [{publicAddress: 192.0.2.1}]}
dynamicWorkers:
- name: known
  replicas: 2
  providerSpec:
    operatingSystem: ubuntu
    cloudProviderSpec:
      cluster: mine
