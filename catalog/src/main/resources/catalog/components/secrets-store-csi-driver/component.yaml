# Mounts secrets of a store beside the cluster into pods, and makes Secrets of them: github.com/kubernetes-sigs/secrets-store-csi-driver.
name: secrets-store-csi-driver
title: deploy the secrets store driver
gives: external secrets as volumes and Secrets
wanted: addons.addons[].name
namespace: kube-system
ready: [DaemonSet/csi-secrets-store-csi-driver]
images:
  driver: registry.k8s.io/csi-secrets-store/driver:v1.6.0
  registrar: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.16.0
  liveness: registry.k8s.io/sig-storage/livenessprobe:v2.18.0
manifests: [access.yaml, definitions.yaml, driver.yaml]
upstream:
  project: https://github.com/kubernetes-sigs/secrets-store-csi-driver
  version: v1.6.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/v1.6.0/deploy/secrets-store-csi-driver.yaml
    - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/v1.6.0/deploy/rbac-secretproviderclass.yaml
    - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/v1.6.0/deploy/rbac-secretprovidersyncing.yaml
  differences:
    - in: [DaemonSet/csi-secrets-store]
      missing: [flag --v]
      reason: The sidecars log at their default verbosity.
    - in: [DaemonSet/csi-secrets-store/secrets-store]
      missing: [flag --enable-secret-rotation=false]
      reason: Rotation is enabled, so that changed credentials reach the cluster.
    - in: [DaemonSet/csi-secrets-store/secrets-store]
      missing: [flag --rotation-poll-interval, flag --provider-health-check, flag --provider-health-check-interval]
      reason: Upstream sets the binary's default value.
