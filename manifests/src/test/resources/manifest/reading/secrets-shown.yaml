apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions: {kubernetes: 1.34.4}
cloudProvider: {none: {}}
clusterNetwork: {cni: {external: {}}}
containerRuntime:
  containerd:
    registries:
      docker.io:
        auth: &auth {username: &user puller, password: &password hunter2}
      quay.io:
        auth: {<<: *auth}
      ghcr.io:
        auth: hunter2
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
      sshPrivateKeyFile: id
      annotations:
        example.com/note: *password
        example.com/api-token: hunter2
helmReleases:
  - chart: web
    repoURL: https://charts.example.com
    namespace: web
    values: [{inline: {user: *user, other: hunter2}}]
