apiVersion: v2
name: kubeone-worker
description: Workers of KubeOne on Temporal, for an existing Temporal server
version: 0.7.0
appVersion: 0.7.0
