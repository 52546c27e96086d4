apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions: {kubernetes: 1.34.4}
cloudProvider: {vsphere: {}, external: true, cloudConfig: env:CLOUD, csiConfig: env:CSI}
clusterNetwork: {cni: {external: {}}}
controlPlane:
  hosts:
    - {publicAddress: 203.0.113.11, sshPrivateKeyFile: id}
dynamicWorkers:
  - name: pool
    replicas: 1
    providerSpec:
      operatingSystemSpec: {rhelSubscriptionManagerPassword: hunter2}
      cloudProviderSpec:
        Password: hunter2
        PASSWORD: &alias hunter2
        pass_word: 4711
        accessKeyId: hunter2
        adminPassword: hunter2
        tokens: [hunter2, env:TOKEN]
        proxyURL: http://me:hunter2@proxy.example.com:3128
        nested: {Api-Key: hunter2, automountServiceAccountToken: true}
        apiKey: {secretKeyRef: {name: a, key: b}}
        keys: |
          -----BEGIN RSA PRIVATE KEY-----
          hunter2
          -----END RSA PRIVATE KEY-----
        tags: {owner: team-a}
addons:
  globalParams: {ResticPassword: hunter2, region: eu}
  addons:
    - name: backups-restic
      params: {s3SecretKey: hunter2, proxy: "http://me:hunter2@proxy.example.com", s3Bucket: demo, token: env:TOKEN}
helmReleases:
  - chart: web
    repoURL: https://charts.example.com
    namespace: web
    values: [{inline: {auth: {AdminPassword: hunter2}, replicas: 2}}]
