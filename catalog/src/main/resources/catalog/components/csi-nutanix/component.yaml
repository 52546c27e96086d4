# Volumes use iSCSI. Hosts need an initiator (open-iscsi or iscsi-initiator-utils) with iscsid running.
# The driver requires Prism Central 7.5 or later.
name: csi-nutanix
title: deploy Nutanix' storage driver
gives: Nutanix volumes and snapshots
wanted: cloudProvider.nutanix and not cloudProvider.disableBundledCSIDrivers
needs: [csi-external-snapshotter, default-storage-class]
reads: [credentials]
namespace: kube-system
ready: [Deployment/nutanix-csi-controller, DaemonSet/nutanix-csi-node]
images:
  driver: docker.io/nutanix/ntnx-csi:3.9.0
  authAgent: docker.io/nutanix/ntnx-csi-authagent:3.9.0
  precheck: docker.io/nutanix/ntnx-csi-precheck:3.9.0
  liveness: registry.k8s.io/sig-storage/livenessprobe:v2.19.0
  attacher: registry.k8s.io/sig-storage/csi-attacher:v4.12.0
  provisioner: registry.k8s.io/sig-storage/csi-provisioner:v5.3.0
  registrar: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.17.0
  resizer: registry.k8s.io/sig-storage/csi-resizer:v2.2.1
  snapshotter: registry.k8s.io/sig-storage/csi-snapshotter:v8.6.0
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/nutanix/helm-releases
  version: 3.9.0
  license: Apache-2.0
  # KubeOne's rendering of the chart. The license is that of this file, not of the driver.
  comparedWith:
    - https://github.com/kubermatic/kubeone/blob/v1.15.2/addons/csi-nutanix/nutanix-csi-storage.yaml
  differences:
    - in: [Deployment/nutanix-csi-controller]
      missing:
        - flag --csi-address=/var/lib/csi/sockets/pluginproxy/csi.sock
        - mount /var/lib/csi/sockets/pluginproxy
        - "flag --endpoint=unix:///var/lib/csi/sockets/pluginproxy/csi.sock"
        - "env CSI_ENDPOINT=unix:///var/lib/csi/sockets/pluginproxy/csi.sock"
      reason: The CSI socket is /csi/csi.sock in every storage driver of the catalog.
    - in: [Deployment/nutanix-csi-controller, DaemonSet/nutanix-csi-node]
      missing: [flag --v]
      reason: The sidecars log at their default verbosity.
    - in: [Deployment/nutanix-csi-controller]
      missing: [flag --http-endpoint]
      reason: The sidecars' metrics endpoints are not enabled.
    - in: [Deployment/nutanix-csi-controller]
      missing: [container csi-external-health-monitor-controller]
      reason: Volume health monitoring, which only creates events, is not deployed.
    - in: [DaemonSet/nutanix-csi-node/driver-registrar]
      missing: [env KUBE_NODE_NAME]
      reason: The registrar does not read this variable.
    - in: [Job/nutanix-csi-storage-precheck-job]
      missing: [workload]
      reason: The check is the controller's init container, because an existing Job cannot be updated.
