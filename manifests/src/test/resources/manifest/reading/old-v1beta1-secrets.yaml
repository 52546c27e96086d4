apiVersion: kubeone.io/v1beta1
kind: KubeOneCluster
name: demo
versions: {kubernetes: 1.34.4}
cloudProvider: {openstack: {}, cloudConfig: hunter2}
clusterNetwork: {cni: {external: {}}}
controlPlane:
  hosts:
    - {publicAddress: 203.0.113.11, sshPrivateKeyFile: id}
dynamicWorkers:
  - name: pool
    replicas: 1
    providerSpec:
      cloudProviderSpec: {Password: hunter2}
