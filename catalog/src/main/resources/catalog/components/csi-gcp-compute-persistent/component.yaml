name: csi-gcp-compute-persistent
title: deploy Google Cloud's storage driver
gives: persistent disks and snapshots
wanted: cloudProvider.gce and not cloudProvider.disableBundledCSIDrivers
needs: [csi-external-snapshotter, default-storage-class]
reads: [credentials]
namespace: kube-system
ready: [Deployment/csi-gce-pd-controller, DaemonSet/csi-gce-pd-node]
images:
  driver: registry.k8s.io/cloud-provider-gcp/gcp-compute-persistent-disk-csi-driver:v1.27.1
  attacher: registry.k8s.io/sig-storage/csi-attacher:v4.8.1
  registrar: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.13.0
  provisioner: registry.k8s.io/sig-storage/csi-provisioner:v6.0.0
  resizer: registry.k8s.io/sig-storage/csi-resizer:v2.0.0
  snapshotter: registry.k8s.io/sig-storage/csi-snapshotter:v8.2.1
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver
  version: v1.27.1
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/tree/v1.27.1/deploy/kubernetes/base/controller
    - https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/tree/v1.27.1/deploy/kubernetes/base/node_linux
  differences:
    - in: [ServiceAccount/csi-gce-pd-controller-sa, ServiceAccount/csi-gce-pd-node-sa]
      missing:
        - permission use podsecuritypolicies.policy named csi-gce-pd-controller-psp
        - permission use podsecuritypolicies.policy named csi-gce-pd-node-psp
      reason: Kubernetes no longer serves this API.
    - in: [ServiceAccount/csi-gce-pd-node-sa-win]
      missing: [all permissions]
      reason: Windows nodes are not supported.
    - in: [ServiceAccount/csi-gce-pd-controller-sa, Deployment/csi-gce-pd-controller]
      missing: [permission patch+update nodes, container taint-controller]
      reason: It removes the startup taint pd.csi.storage.gke.io/not-ready, which our nodes do not have.
    - in: [Deployment/csi-gce-pd-controller, DaemonSet/csi-gce-pd-node]
      missing: [flag --v]
      reason: The sidecars log at their default verbosity.
    - in: [Deployment/csi-gce-pd-controller]
      missing: [flag --http-endpoint, flag --metrics-address]
      reason: Metrics endpoints are not enabled.
    - in: [Deployment/csi-gce-pd-controller]
      missing: [flag --leader-election-namespace=<metadata.namespace>]
      reason: Ours names the same namespace literally.
    - in: [Deployment/csi-gce-pd-controller/gce-pd-driver]
      missing: [flag --enable-multitenancy]
      reason: Upstream sets the binary's default value.
    - in: [Deployment/csi-gce-pd-controller/gce-pd-driver, DaemonSet/csi-gce-pd-node/gce-pd-driver]
      missing: [flag --enable-data-cache, mount /lib/modules]
      reason: GKE Data Cache on local SSDs is not supported.
    - in: [DaemonSet/csi-gce-pd-node/csi-driver-registrar]
      missing: [env KUBE_NODE_NAME]
      reason: The registrar does not read this variable.
    - in: [ServiceAccount/csi-gce-pd-controller-sa, ServiceAccount/csi-gce-pd-node-sa]
      missing: [permission patch nodes/status]
      reason: The driver sets a Node condition only with --enable-node-readiness-condition, which is off by default.
    - in: [DaemonSet/csi-gce-pd-node/csi-driver-registrar]
      missing: [flag --http-endpoint]
      reason: The registrar has no readiness probe.
