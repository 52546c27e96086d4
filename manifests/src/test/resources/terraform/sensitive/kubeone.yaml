apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
versions: {kubernetes: 1.34.4}
clusterNetwork: {cni: {external: {}}}
