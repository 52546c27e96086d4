name: csi-digitalocean
title: deploy DigitalOcean's storage driver
gives: DigitalOcean volumes and snapshots
wanted: cloudProvider.digitalocean and not cloudProvider.disableBundledCSIDrivers
needs: [csi-external-snapshotter, default-storage-class]
reads: [credentials]
namespace: kube-system
ready: [StatefulSet/csi-do-controller, DaemonSet/csi-do-node]
images:
  driver: docker.io/digitalocean/do-csi-plugin:v4.21.0
  alpine: docker.io/library/alpine:3.23
  attacher: registry.k8s.io/sig-storage/csi-attacher:v4.13.0
  registrar: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.18.0
  provisioner: registry.k8s.io/sig-storage/csi-provisioner:v6.3.0
  resizer: registry.k8s.io/sig-storage/csi-resizer:v2.2.1
  snapshotter: registry.k8s.io/sig-storage/csi-snapshotter:v8.6.0
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/digitalocean/csi-digitalocean
  version: v4.21.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/digitalocean/csi-digitalocean/blob/v4.21.0/deploy/kubernetes/releases/csi-digitalocean-v4.21.0/driver.yaml
  differences:
    - in: [ServiceAccount/csi-do-node-sa]
      missing: [permission create+get+list+patch+update+watch events]
      reason: Neither the node plugin nor the registrar uses the Kubernetes API.
    - in: [StatefulSet/csi-do-controller]
      missing:
        - flag --csi-address=/var/lib/csi/sockets/pluginproxy/csi.sock
        - mount /var/lib/csi/sockets/pluginproxy
        - "flag --endpoint=unix:///var/lib/csi/sockets/pluginproxy/csi.sock"
      reason: The CSI socket is /csi/csi.sock in every storage driver of the catalog.
    - in: [StatefulSet/csi-do-controller, DaemonSet/csi-do-node]
      missing: [flag --v]
      reason: The sidecars log at their default verbosity.
    - in: [DaemonSet/csi-do-node/csi-node-driver-registrar]
      missing: [env KUBE_NODE_NAME]
      reason: The registrar does not read this variable.
