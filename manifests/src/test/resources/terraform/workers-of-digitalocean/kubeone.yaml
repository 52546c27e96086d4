apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: blue
versions: {kubernetes: 1.34.4}
cloudProvider: {digitalocean: {}}
controlPlane: {hosts: [{publicAddress: 192.0.2.1}]}
dynamicWorkers:
- name: known
  replicas: 2
  providerSpec:
    operatingSystem: ubuntu
    cloudProviderSpec:
      region: mine
