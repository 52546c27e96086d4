apiVersion: kubeone.k8c.io/v1beta3
kind: KubeOneCluster
name: demo
versions: {kubernetes: 1.34.4}
cloudProvider: {none: {}}
apiEndpoint: &endpoint {host: 203.0.113.11}
clusterNetwork: {cni: {cilium: {<<: [{kubeProxyReplacement: true}]}}, kubeProxy: {skipInstallation: true}}
controlPlane:
  hosts:
    - {publicAddress: 203.0.113.11, sshPrivateKeyFile: id}
features: {<<: {podSecurityPolicy: {enable: true}}}
addons:
  <<:
    addons:
      - {<<: {addon: {name: backups-restic}}}
