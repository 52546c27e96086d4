apiVersion: kubeone.k8c.io/v1beta3
kind: KubeOneCluster
name: demo
versions: {kubernetes: 1.34.4}
cloudProvider: {none: {}}
clusterNetwork: {cni: {external: {}}}
apiEndpoint: {host: 203.0.113.11}
controlPlane:
  hosts:
    - {publicAddress: 203.0.113.11, sshPrivateKeyFile: id}
addons:
  addons:
    - addon: {name: backups-restic, params: {resticPassword: hunter2}}
    - helmRelease:
        chart: web
        repoURL: https://charts.example.com
        namespace: web
        auth: {username: hunter2, password: hunter2}
        values: [{inline: {adminPassword: hunter2}}]
