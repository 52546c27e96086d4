# Writes what a machine starts with, so that it becomes a node: github.com/kubermatic/operating-system-manager.
name: operating-system-manager
title: deploy operating-system-manager
gives: OS-specific bootstrap configuration for machines
wanted: operatingSystemManager.deploy
after: [machine-controller]
namespace: kube-system
ready: [Deployment/operating-system-manager, Deployment/operating-system-manager-webhook]
images:
  operatingSystemManager: quay.io/kubermatic/operating-system-manager:v1.12.0
manifests: [access.yaml, controller.yaml, definitions.yaml, settings.yaml, webhook.yaml]
upstream:
  project: https://github.com/kubermatic/operating-system-manager
  version: v1.12.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubermatic/operating-system-manager/blob/v1.12.0/deploy/operating-system-manager.yaml
    - https://github.com/kubermatic/operating-system-manager/blob/v1.12.0/deploy/operating-system-manager-webhook.yaml
    - https://github.com/kubermatic/operating-system-manager/blob/v1.12.0/deploy/rbac-controller.yaml
    - https://github.com/kubermatic/operating-system-manager/blob/v1.12.0/deploy/rbac-webhook.yaml
    - https://github.com/kubermatic/operating-system-manager/blob/v1.12.0/deploy/cloud-init-settings.yaml
  cluster: {cloudProvider: {none: null, hetzner: {}}}
  differences:
    - in: [Deployment/operating-system-manager, Deployment/operating-system-manager-webhook]
      missing: [flag --log-debug, flag --log-format]
      reason: Logging keeps its defaults.
    - in: [Deployment/operating-system-manager]
      missing: [flag --worker-count]
      reason: The default of ten workers is kept.
    - in: [Deployment/operating-system-manager]
      missing: [flag --cluster-dns=10.10.10.10]
      reason: Ours is the cluster's DNS address.
    - in: [Deployment/operating-system-manager-webhook]
      missing: [mount /tmp/k8s-webhook-server/serving-certs]
      reason: The certificate is mounted at /etc/webhook.
