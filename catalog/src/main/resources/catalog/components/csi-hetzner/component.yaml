# Hetzner does not support volume snapshots, and dedicated servers cannot attach volumes.
name: csi-hetzner
title: deploy Hetzner's storage driver
gives: Hetzner Cloud volumes
wanted: cloudProvider.hetzner and not cloudProvider.disableBundledCSIDrivers
needs: [default-storage-class]
reads: [credentials]
namespace: kube-system
ready: [Deployment/hcloud-csi-controller, DaemonSet/hcloud-csi-node]
images:
  driver: docker.io/hetznercloud/hcloud-csi-driver:v2.24.3
  attacher: registry.k8s.io/sig-storage/csi-attacher:v4.13.1
  resizer: registry.k8s.io/sig-storage/csi-resizer:v2.3.1
  provisioner: registry.k8s.io/sig-storage/csi-provisioner:v6.4.1
  liveness: registry.k8s.io/sig-storage/livenessprobe:v2.20.1
  registrar: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.18.1
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/hetznercloud/csi-driver
  version: v2.24.3
  license: MIT
  comparedWith:
    - https://github.com/hetznercloud/csi-driver/blob/v2.24.3/deploy/kubernetes/hcloud-csi.yml
  differences:
    - in: [ServiceAccount/hcloud-csi-controller]
      missing: [permission get+list+watch csinodeinfos.csi.storage.k8s.io]
      reason: Kubernetes no longer serves this API.
    - in: [ServiceAccount/hcloud-csi-controller]
      missing:
        - permission get+list volumesnapshotcontents.snapshot.storage.k8s.io
        - permission get+list volumesnapshots.snapshot.storage.k8s.io
      reason: The driver has no snapshots.
    - in: [Deployment/hcloud-csi-controller, DaemonSet/hcloud-csi-node]
      missing:
        - mount /run/csi
        - "env CSI_ENDPOINT=unix:///run/csi/socket"
        - flag --kubelet-registration-path=/var/lib/kubelet/plugins/csi.hetzner.cloud/socket
      reason: The CSI socket is /csi/csi.sock in every storage driver of the catalog.
    - in: [Deployment/hcloud-csi-controller, DaemonSet/hcloud-csi-node]
      missing: [env METRICS_ENDPOINT, env ENABLE_METRICS=true]
      reason: Metrics endpoints are not enabled.
