apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
versions: {kubernetes: 1.34.4}
cloudProvider: {aws: {}}
dynamicWorkers:
  - &pool
    name: blue-a
    replicas: 5
    providerSpec: &spec
      cloudProviderSpec: {diskSize: 10}
  - <<: *pool
    name: blue-b
  - name: untouched
    replicas: 1
    providerSpec: *spec
