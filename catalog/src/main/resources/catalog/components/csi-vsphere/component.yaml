# Configure it with csiConfig. It runs in kube-system, which contains the cluster's trusted CA bundle.
name: csi-vsphere
title: deploy vSphere's storage driver
gives: vSphere volumes and snapshots
wanted: cloudProvider.vsphere and not cloudProvider.disableBundledCSIDrivers
needs: [csi-external-snapshotter, default-storage-class]
reads: [csiConfig]
namespace: kube-system
ready: [Deployment/vsphere-csi-controller, DaemonSet/vsphere-csi-node]
images:
  driver: registry.k8s.io/csi-vsphere/driver:v3.8.0
  syncer: registry.k8s.io/csi-vsphere/syncer:v3.8.0
  attacher: registry.k8s.io/sig-storage/csi-attacher:v4.10.0
  liveness: registry.k8s.io/sig-storage/livenessprobe:v2.17.0
  registrar: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.14.0
  provisioner: registry.k8s.io/sig-storage/csi-provisioner:v4.0.1
  resizer: registry.k8s.io/sig-storage/csi-resizer:v2.0.0
  snapshotter: registry.k8s.io/sig-storage/csi-snapshotter:v8.4.0
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/kubernetes-sigs/vsphere-csi-driver
  version: v3.8.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/v3.8.0/manifests/vanilla/vsphere-csi-driver.yaml
  differences:
    - in: [ServiceAccount/vsphere-csi-controller]
      missing: [permission create+delete+get+list+update+watch leases.coordination.k8s.io]
      reason: Leader election uses leases in kube-system only, where a Role grants them.
    - in: [Deployment/vsphere-csi-controller, DaemonSet/vsphere-csi-node]
      missing: [flag --v]
      reason: The sidecars log at their default verbosity.
    - in: [DaemonSet/vsphere-csi-node-windows]
      missing: [workload]
      reason: Windows nodes are not supported.
