name: csi-openstack-cinder
title: deploy OpenStack's storage driver
gives: Cinder volumes and snapshots
wanted: cloudProvider.openstack and not cloudProvider.disableBundledCSIDrivers
needs: [csi-external-snapshotter, default-storage-class]
reads: [cloudConfig]
namespace: kube-system
ready: [Deployment/openstack-cinder-csi-controllerplugin, DaemonSet/openstack-cinder-csi-nodeplugin]
images:
  driver:
    "1.33": registry.k8s.io/provider-os/cinder-csi-plugin:v1.33.1
    "1.34": registry.k8s.io/provider-os/cinder-csi-plugin:v1.34.1
    "1.35": registry.k8s.io/provider-os/cinder-csi-plugin:v1.35.0
    "1.36": registry.k8s.io/provider-os/cinder-csi-plugin:v1.36.0
    "1.37": registry.k8s.io/provider-os/cinder-csi-plugin:v1.37.1
  attacher: registry.k8s.io/sig-storage/csi-attacher:v4.10.0
  liveness: registry.k8s.io/sig-storage/livenessprobe:v2.17.0
  registrar: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.15.0
  provisioner: registry.k8s.io/sig-storage/csi-provisioner:v5.3.0
  resizer: registry.k8s.io/sig-storage/csi-resizer:v1.14.0
  snapshotter: registry.k8s.io/sig-storage/csi-snapshotter:v8.4.0
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/kubernetes/cloud-provider-openstack
  version: v1.37.1
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes/cloud-provider-openstack/tree/v1.37.1/charts/cinder-csi-plugin
  helmValues:
    - secret.enabled=true
    - secret.hostMount=false
    - secret.name=cloud-config
    - secret.filename=cloud-config
    - clusterID=example
  differences:
    - in: [ServiceAccount/csi-cinder-controller-sa]
      missing: [permission create+delete+get+list+update+watch leases.coordination.k8s.io]
      reason: Leader election uses leases in kube-system only, where a Role grants them.
    - in: [Deployment/openstack-cinder-csi-controllerplugin]
      missing: [flag --csi-address=/var/lib/csi/sockets/pluginproxy/csi.sock, mount /var/lib/csi/sockets/pluginproxy]
      reason: The CSI socket is /csi/csi.sock in every storage driver of the catalog.
    - in: [Deployment/openstack-cinder-csi-controllerplugin, DaemonSet/openstack-cinder-csi-nodeplugin]
      missing: [flag --v, flag --v=2]
      reason: The driver logs at verbosity 1, the sidecars at their default.
    - in: [Deployment/openstack-cinder-csi-controllerplugin, DaemonSet/openstack-cinder-csi-nodeplugin]
      missing: [mount /etc/cacert]
      reason: Pass a private CA with certificateAuthority, not as a file on the host.
    - in: [DaemonSet/openstack-cinder-csi-nodeplugin/node-driver-registrar]
      missing: [env KUBE_NODE_NAME]
      reason: The registrar does not read this variable.
    - in: [Deployment/openstack-cinder-csi-controllerplugin, DaemonSet/openstack-cinder-csi-nodeplugin]
      missing: [flag --with-topology]
      reason: Upstream sets the binary's default value.
