# This provider has no cloud controller manager and no volume snapshots.
name: csi-vmware-cloud-director
title: deploy VMware Cloud Director's storage driver
gives: Cloud Director independent disks
wanted: cloudProvider.vmwareCloudDirector and not cloudProvider.disableBundledCSIDrivers
needs: [default-storage-class]
reads: [credentials]
namespace: kube-system
ready: [Deployment/csi-vcd-controllerplugin, DaemonSet/csi-vcd-nodeplugin]
images:
  driver: projects.registry.vmware.com/vmware-cloud-director/cloud-director-named-disk-csi-driver:1.6.0
  attacher: registry.k8s.io/sig-storage/csi-attacher:v3.2.1
  provisioner: registry.k8s.io/sig-storage/csi-provisioner:v2.2.2
  resizer: registry.k8s.io/sig-storage/csi-resizer:v1.4.0
  registrar: registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.2.0
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/vmware/cloud-director-named-disk-csi-driver
  version: 1.6.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/vmware/cloud-director-named-disk-csi-driver/blob/1.6.0/manifests/csi-controller.yaml
    - https://github.com/vmware/cloud-director-named-disk-csi-driver/blob/1.6.0/manifests/csi-node.yaml
  differences:
    - in: [ServiceAccount/csi-vcd-controller-sa]
      missing:
        - permission get+list volumesnapshotcontents.snapshot.storage.k8s.io
        - permission get+list volumesnapshots.snapshot.storage.k8s.io
      reason: The driver has no snapshots.
    - in: [Deployment/csi-vcd-controllerplugin, DaemonSet/csi-vcd-nodeplugin]
      missing:
        - flag --csi-address=/var/lib/csi/sockets/pluginproxy/csi.sock
        - mount /var/lib/csi/sockets/pluginproxy
        - "flag --endpoint=unix:///var/lib/csi/sockets/pluginproxy/csi.sock"
        - "flag --csi-address=unix:///var/lib/csi/sockets/pluginproxy/csi.sock"
        - "flag --endpoint=unix://csi/csi.sock"
      reason: The CSI socket is /csi/csi.sock in every storage driver of the catalog.
    - in: [Deployment/csi-vcd-controllerplugin, DaemonSet/csi-vcd-nodeplugin]
      missing: [flag --v]
      reason: The sidecars log at their default verbosity.
    - in: [Deployment/csi-vcd-controllerplugin, DaemonSet/csi-vcd-nodeplugin]
      missing: [mount /etc/kubernetes/vcloud/basic-auth]
      reason: The projected volume at /etc/kubernetes/vcloud contains this directory.
    - in: [Deployment/csi-vcd-controllerplugin/vcd-csi-plugin]
      missing: [flag --upgrade-rde]
      reason: It updates the Runtime Defined Entity of a cluster that Container Service Extension manages; ours has none.
    - in: [Deployment/csi-vcd-controllerplugin/vcd-csi-plugin]
      missing: [mount /dev, mount /var/lib/kubelet/plugins/kubernetes.io/csi]
      reason: Only the node plugin mounts volumes.
    - in: [DaemonSet/csi-vcd-nodeplugin]
      missing: [container csi-resizer]
      reason: The resizer runs once, in the controller's pod.
    - in: [DaemonSet/csi-vcd-nodeplugin/vcd-csi-plugin]
      missing: [mount /var/lib/cloud/data]
      reason: The driver does not read this directory.
    - in: [DaemonSet/csi-vcd-nodeplugin/node-driver-registrar]
      missing: [env NODE_ID]
      reason: The registrar does not read this variable.
