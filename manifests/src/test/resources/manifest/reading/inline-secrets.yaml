apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.34.4
cloudProvider:
  vsphere: {}
  cloudConfig: |
    [Global]
    password = hunter2
  csiConfig: hunter2
clusterNetwork:
  cni:
    external: {}
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
      sshPrivateKeyFile: id
      sshPrivateKeyPassphrase: hunter2
containerRuntime:
  containerd:
    registries:
      docker.io:
        auth: {username: env:U, password: [hunter2], identityToken: "env:not a name"}
helmReleases:
  - chart: web
    namespace: web
    auth: {username: hunter2, password: hunter2}
features:
  encryptionProviders: {enable: true, customEncryptionConfiguration: "hunter2"}
dynamicWorkers:
  - name: pool
    replicas: 1
    providerSpec:
      cloudProviderSpec: {password: hunter2, nested: [{token: hunter2}], apiKey: {secretKeyRef: {name: a, key: b}}}
      overwriteCloudConfig: hunter2
