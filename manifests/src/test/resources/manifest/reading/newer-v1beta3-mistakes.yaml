apiVersion: kubeone.k8c.io/v1beta3
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.34.4
cloudProvider:
  none: {}
clusterNetwork:
  cni:
    external: {}
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
addons:
  enable: true
  globalParams: {a: b}
  addons:
    - addon: {name: a}
      helmRelease: {chart: web}
    - name: b
    - helmRelease: {chart: web, nmespace: web}
helmReleases: []
containerRuntime: {docker: {}}
features: {podSecurityPolicy: {enable: true}, webhookAuditLog: {enable: true}}
dynamicWorkers: [{name: pool, replicas: 1, providerSpec: {machineAnnotations: {a: b}}}]
