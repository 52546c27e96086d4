# Resource usage of nodes and pods, behind the aggregated API metrics.k8s.io.
name: metrics-server
title: deploy metrics-server
gives: node and pod metrics
wanted: features.metricsServer.enable
namespace: kube-system
ready: [Deployment/metrics-server]
images:
  metricsServer: registry.k8s.io/metrics-server/metrics-server:v0.9.0
manifests: [metrics-server.yaml]
upstream:
  project: https://github.com/kubernetes-sigs/metrics-server
  version: v0.9.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes-sigs/metrics-server/tree/v0.9.0/manifests/overlays/release
