apiVersion: kubeone.io/v1beta1
kind: KubeOneCluster
addons: {}
features: {podPresets: {enable: false}, metricsServer: {enable: true}}
