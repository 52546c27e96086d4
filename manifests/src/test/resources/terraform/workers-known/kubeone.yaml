apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
versions: {kubernetes: 1.34.4}
cloudProvider: {aws: {}}
dynamicWorkers:
  - name: blue-a
    replicas: 5
    providerSpec:
      operatingSystem: flatcar
      cloudProviderSpec:
        AMI: ami-own
        diskSize: 10
  - name: blue-b
    providerSpec: {}
  - name: other
    replicas: 2
