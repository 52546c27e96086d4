apiVersion: kubeone.k8c.io/v1beta3
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.34.4
cloudProvider:
  none: {}
clusterNetwork:
  cni:
    cilium: {kubeProxyReplacement: true, enableHubble: true}
  kubeProxy: {skipInstallation: true}
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
apiEndpoint: {host: api.example.com}
kubeletConfig: {podPidsLimit: 4096}
addons:
  path: ./addons
  addons:
    - addon: {name: backups-restic, params: {s3Bucket: b}}
    - helmRelease: {chart: web, repoURL: "https://charts.example.com", namespace: web}
