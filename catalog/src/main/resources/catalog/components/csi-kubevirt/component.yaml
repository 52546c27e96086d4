# Volumes are provisioned in the infrastructure cluster, with its default StorageClass or the one in the parameter
# INFRA_STORAGE_CLASS. KubeOne 1.15 runs the node plugin through an operator, and two plugins must not share a node. Before you
# adopt such a cluster, run `kubectl delete namespace kubevirt-csi-driver`. Keep the Tenant, because it owns the storage classes.
name: csi-kubevirt
title: deploy KubeVirt's storage driver
gives: volumes from the infrastructure cluster
wanted: cloudProvider.kubevirt and not cloudProvider.disableBundledCSIDrivers
needs: [csi-external-snapshotter, default-storage-class]
reads: [credentials]
namespace: kube-system
ready: [Deployment/kubevirt-csi-controller, DaemonSet/kubevirt-csi-node]
images:
  driver: quay.io/kubermatic/kubevirt-csi-driver:v0.4.5
  registrar: quay.io/openshift/origin-csi-node-driver-registrar:4.20.0
  liveness: quay.io/openshift/origin-csi-livenessprobe:4.20.0
  provisioner: quay.io/openshift/origin-csi-external-provisioner:4.20.0
  attacher: quay.io/openshift/origin-csi-external-attacher:4.20.0
  resizer: registry.k8s.io/sig-storage/csi-resizer:v2.2.1
  snapshotter: registry.k8s.io/sig-storage/csi-snapshotter:v8.6.0
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/kubermatic/kubevirt-csi-driver
  version: v0.4.5
  license: Apache-2.0
  # KubeOne's manifests for this driver. The node plugin's is that of 1.14, because 1.15 generates it in an operator.
  # Template expressions other than images are replaced by VALUE.
  comparedWith:
    - https://github.com/kubermatic/kubeone/blob/a3c4f6b0/addons/csi-kubevirt/1-kubevirt-csi-driver.yaml
    - https://github.com/kubermatic/kubeone/blob/v1.15.2/addons/csi-kubevirt/3-kubevirt-csi-controller.yaml
  differences:
    - in: [ServiceAccount/kubevirt-csi-node-sa, ServiceAccount/kubevirt-csi-controller-sa]
      missing:
        - permission get+list+watch csinodeinfos.csi.storage.k8s.io
        - permission create+get+list+update+watch csidrivers.csi.storage.k8s.io
      reason: Kubernetes no longer serves this API.
    - in: [ServiceAccount/kubevirt-csi-node-sa, ServiceAccount/kubevirt-csi-controller-sa]
      missing: [permission use securitycontextconstraints.security.openshift.io named privileged]
      reason: This API exists only on OpenShift.
    - in: [ServiceAccount/kubevirt-csi-node-sa]
      missing:
        - permission update persistentvolumeclaims
        - permission create+delete+update persistentvolumes
        - permission update volumeattachments.storage.k8s.io
        - permission get+list+patch+update+watch volumeattachments/status.storage.k8s.io
        - permission list volumesnapshotclasses.snapshot.storage.k8s.io
      reason: These are for the provisioner and the attacher, which run only in the controller's pod.
    - in: [ServiceAccount/kubevirt-csi-controller-sa]
      missing: [permission get+list+update+watch volumeattachments/status.storage.k8s.io]
      reason: The attacher only patches this status.
    - in: [ServiceAccount/kubevirt-csi-controller-sa]
      missing: [permission update volumesnapshots/status.snapshot.storage.k8s.io]
      reason: Only the snapshot controller updates this status.
    - in: [Deployment/kubevirt-csi-controller]
      missing:
        - flag --csi-address=/var/lib/csi/sockets/pluginproxy/csi.sock
        - mount /var/lib/csi/sockets/pluginproxy
        - "flag --endpoint=unix:///var/lib/csi/sockets/pluginproxy/csi.sock"
      reason: The CSI socket is /csi/csi.sock in every storage driver of the catalog.
    - in: [Deployment/kubevirt-csi-controller, DaemonSet/kubevirt-csi-node]
      missing: [flag --v]
      reason: The sidecars log at their default verbosity.
    - in: [Deployment/kubevirt-csi-controller/csi-driver]
      missing:
        - flag --infra-cluster-kubeconfig=/var/run/secrets/infracluster/KUBEVIRT_KUBECONFIG
        - mount /var/run/secrets/infracluster
      reason: The kubeconfig is mounted at /etc/kubernetes/infra.
    - in: [Deployment/kubevirt-csi-controller/csi-driver]
      missing: [flag --infra-cluster-namespace=VALUE]
      reason: Upstream has a template placeholder here; ours is the value from the cluster manifest.
