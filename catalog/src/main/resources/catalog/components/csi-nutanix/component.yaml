# Volumes use iSCSI. Hosts need an initiator (open-iscsi or iscsi-initiator-utils) with iscsid running.
name: csi-nutanix
title: deploy Nutanix' storage driver
gives: Nutanix volumes and snapshots
wanted: cloudProvider.nutanix and not cloudProvider.disableBundledCSIDrivers
needs: [csi-external-snapshotter, default-storage-class]
reads: [credentials]
namespace: kube-system
ready: [Deployment/nutanix-csi-controller, DaemonSet/nutanix-csi-node]
images:
  driver: docker.io/nutanix/ntnx-csi:3.3.4
  liveness: registry.k8s.io/sig-storage/livenessprobe:v2.15.0
  attacher: registry.k8s.io/sig-storage/csi-attacher:v4.8.1
  provisioner: registry.k8s.io/sig-storage/csi-provisioner:v5.2.0
  registrar: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.13.0
  resizer: registry.k8s.io/sig-storage/csi-resizer:v1.13.2
  snapshotter: registry.k8s.io/sig-storage/csi-snapshotter:v8.2.0
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/nutanix/helm-releases
  version: 3.3.4
  license: Apache-2.0
  # KubeOne's rendering of the chart. The license is that of this file, not of the driver.
  comparedWith:
    - https://github.com/kubermatic/kubeone/blob/a3c4f6b0/addons/csi-nutanix/nutanix-csi-storage.yaml
  differences:
    - in: [Deployment/nutanix-csi-controller]
      missing:
        - flag --csi-address=/var/lib/csi/sockets/pluginproxy/csi.sock
        - mount /var/lib/csi/sockets/pluginproxy
        - "flag --endpoint=unix:///var/lib/csi/sockets/pluginproxy/csi.sock"
      reason: The CSI socket is /csi/csi.sock in every storage driver of the catalog.
    - in: [Deployment/nutanix-csi-controller, DaemonSet/nutanix-csi-node]
      missing: [flag --v, flag --logtostderr]
      reason: The sidecars log to stderr at their default verbosity.
    - in: [Deployment/nutanix-csi-controller]
      missing: [flag --http-endpoint]
      reason: Metrics endpoints are not enabled.
    - in: [Deployment/nutanix-csi-controller]
      missing: [container csi-external-health-monitor-controller]
      reason: Volume health monitoring, which only creates events, is not deployed.
    - in: [DaemonSet/nutanix-csi-node/driver-registrar]
      missing: [env KUBE_NODE_NAME]
      reason: The registrar does not read this variable.
    - in: [Job/nutanix-csi-storage-precheck-job]
      missing: [workload]
      reason: The chart's pre-installation check is not run.
