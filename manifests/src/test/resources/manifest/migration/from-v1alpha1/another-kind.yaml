apiVersion: kubeone.io/v1alpha1
kind: KubeTwoCluster
