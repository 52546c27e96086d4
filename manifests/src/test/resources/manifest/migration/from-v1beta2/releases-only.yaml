apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: h
apiEndpoint:
  host: api.example.com
helmReleases:
- chart: c
  namespace: n
  timeout: 5m
