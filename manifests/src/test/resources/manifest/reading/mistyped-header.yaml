apiVersion: kubeone.k8s.io/v1beta2
kind: KubeOneCluser
