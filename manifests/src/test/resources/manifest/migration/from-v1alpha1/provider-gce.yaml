apiVersion: kubeone.io/v1alpha1
kind: KubeOneCluster
name: p
cloudProvider: {external: true, name: gce}
