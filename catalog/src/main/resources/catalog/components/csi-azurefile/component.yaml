# Shares are mounted with SMB. Azure's helper for encrypted NFS is not installed.
name: csi-azurefile
title: deploy Azure's storage driver for file shares
gives: ReadWriteMany file shares
wanted: cloudProvider.azure and not cloudProvider.disableBundledCSIDrivers
needs: [csi-external-snapshotter, default-storage-class]
reads: [cloudConfig]
namespace: kube-system
ready: [Deployment/csi-azurefile-controllermanager, DaemonSet/csi-azurefile-nodemanager]
images:
  driver: mcr.microsoft.com/oss/v2/kubernetes-csi/azurefile-csi:v1.35.10
  liveness: mcr.microsoft.com/oss/v2/kubernetes-csi/livenessprobe:v2.19.0
  registrar: mcr.microsoft.com/oss/v2/kubernetes-csi/csi-node-driver-registrar:v2.17.0
  provisioner: mcr.microsoft.com/oss/v2/kubernetes-csi/csi-provisioner:v6.3.0
  resizer: mcr.microsoft.com/oss/v2/kubernetes-csi/csi-resizer:v2.2.1
  snapshotter: mcr.microsoft.com/oss/v2/kubernetes-csi/csi-snapshotter:v8.5.0
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/kubernetes-sigs/azurefile-csi-driver
  version: v1.35.10
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes-sigs/azurefile-csi-driver/tree/v1.35.10/charts/v1.35.10/azurefile-csi-driver
  helmValues: [windows.enabled=false, controller.cloudConfigSecretName=cloud-config, node.cloudConfigSecretName=cloud-config]
  differences:
    - in: [ServiceAccount/csi-azurefile-controller-sa]
      missing: [permission get+list+watch csinodeinfos.csi.storage.k8s.io]
      reason: Kubernetes no longer serves this API.
    - in: [ServiceAccount/csi-azurefile-controller-sa]
      missing: [permission create+delete+get+list+patch+update+watch leases.coordination.k8s.io]
      reason: Leader election uses leases in kube-system only, where a Role grants them.
    - in: [ServiceAccount/csi-azurefile-controller-sa]
      missing: [permission get+list+update+watch volumeattachments/status.storage.k8s.io]
      reason: The attacher only patches this status.
    - in: [Deployment/csi-azurefile-controller, DaemonSet/csi-azurefile-node]
      missing: [flag --v]
      reason: The sidecars log at their default verbosity.
    - in: [Deployment/csi-azurefile-controller]
      missing: [flag --leader-election-namespace]
      reason: It defaults to the pod's namespace.
    - in: [Deployment/csi-azurefile-controller/azurefile, DaemonSet/csi-azurefile-node/azurefile]
      missing: [env AZURE_CREDENTIAL_FILE, mount /etc/kubernetes]
      reason: The driver reads its configuration from the Secret cloud-config, not from a file on the host.
    - in: [Deployment/csi-azurefile-controller/azurefile, DaemonSet/csi-azurefile-node/azurefile]
      missing: [flag --custom-user-agent, flag --user-agent-suffix, env AZURE_GO_SDK_LOG_LEVEL]
      reason: The user agent and the SDK log level are not customized.
    - in: [DaemonSet/csi-azurefile-node/node-driver-registrar]
      missing: [flag --http-endpoint]
      reason: The registrar has no liveness probe.
    - in: [Deployment/csi-azurefile-controller]
      missing:
        - flag --feature-gates=VolumeAttributesClass=true
        - "flag --feature-gates=RecoverVolumeExpansionFailure=true,VolumeAttributesClass=true"
      reason: These feature gates are enabled by default in the sidecars' versions.
    - in: [DaemonSet/csi-azurefile-node]
      missing: [container install-azurefile-proxy, flag --azurefile-proxy-endpoint, flag --enable-azurefile-proxy]
      reason: NFS with encryption in transit is not supported, because it installs packages and a service on the host.
    - in: [DaemonSet/csi-azurefile-node]
      missing: [container azfilesrefresh, mount /var/log, mount /etc/azfilesauth]
      reason: SMB mounts with a managed identity are not supported; shares are mounted with the account key.
    - in: [Deployment/csi-azurefile-controller/azurefile, DaemonSet/csi-azurefile-node/azurefile]
      missing:
        - flag --kubeconfig
        - flag --allow-inline-volume-key-access-with-identity
        - flag --enable-kata-cc-mount
        - flag --use-aznfs-for-nfs-mounts
      reason: Upstream sets the binary's default value.
