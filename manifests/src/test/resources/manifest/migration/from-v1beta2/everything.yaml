apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: news
controlPlane:
  hosts:
  - privateAddress: 10.0.0.1
containerRuntime:
  docker: {}
  containerd:
    deviceOwnershipFromSecurityContext: false
clusterNetwork:
  cni:
    cilium:
      kubeProxyReplacement: strict # all of it
addons:
  enable: true
  globalParams:
    a: b
  path: ./addons
  addons:
  # storage
  - name: default-storage-class
  - name: backups # nightly
    params:
      bucket: x
dynamicWorkers:
- name: a
  providerSpec:
    machineAnnotations: {x: "y"}
    labels: {l: m}
helmReleases:
  # metrics
  - chart: kube-state-metrics
    repoURL: https://charts.example.com
    namespace: monitoring
    version: 1.2.3
    values:
      - valuesFile: ksm.yaml
      - inline:
          replicas: 0
  - {chart: ./local, namespace: x, timeout: 10m}
features:
  podSecurityPolicy:
    enable: true
