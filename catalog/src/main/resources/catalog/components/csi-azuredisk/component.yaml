name: csi-azuredisk
title: deploy Azure's storage driver for disks
gives: managed disks and snapshots
wanted: cloudProvider.azure and not cloudProvider.disableBundledCSIDrivers
needs: [csi-external-snapshotter, default-storage-class]
reads: [cloudConfig]
namespace: kube-system
ready: [Deployment/csi-azuredisk-controller, DaemonSet/csi-azuredisk-node]
images:
  driver: mcr.microsoft.com/oss/v2/kubernetes-csi/azuredisk-csi:v1.36.1
  attacher: mcr.microsoft.com/oss/v2/kubernetes-csi/csi-attacher:v4.12.0
  liveness: mcr.microsoft.com/oss/v2/kubernetes-csi/livenessprobe:v2.19.0
  registrar: mcr.microsoft.com/oss/v2/kubernetes-csi/csi-node-driver-registrar:v2.17.0
  provisioner: mcr.microsoft.com/oss/v2/kubernetes-csi/csi-provisioner:v6.3.0
  resizer: mcr.microsoft.com/oss/v2/kubernetes-csi/csi-resizer:v2.2.1
  snapshotter: mcr.microsoft.com/oss/v2/kubernetes-csi/csi-snapshotter:v8.6.0
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/kubernetes-sigs/azuredisk-csi-driver
  version: v1.36.1
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes-sigs/azuredisk-csi-driver/tree/v1.36.1/charts/v1.36.1/azuredisk-csi-driver
  helmValues: [windows.enabled=false, controller.cloudConfigSecretName=cloud-config, node.cloudConfigSecretName=cloud-config]
  differences:
    - in: [ServiceAccount/csi-azuredisk-controller-sa]
      missing: [permission get+list+watch csinodeinfos.csi.storage.k8s.io]
      reason: Kubernetes no longer serves this API.
    - in: [ServiceAccount/csi-azuredisk-controller-sa]
      missing: [permission create+delete+get+list+patch+update+watch leases.coordination.k8s.io]
      reason: Leader election uses leases in kube-system only, where a Role grants them.
    - in: [ServiceAccount/csi-azuredisk-controller-sa]
      missing: [permission get+list+update+watch volumeattachments/status.storage.k8s.io]
      reason: The attacher only patches this status.
    - in: [Deployment/csi-azuredisk-controller, DaemonSet/csi-azuredisk-node]
      missing: [flag --v]
      reason: The sidecars log at their default verbosity.
    - in: [Deployment/csi-azuredisk-controller]
      missing: [flag --leader-election-namespace]
      reason: It defaults to the pod's namespace.
    - in: [Deployment/csi-azuredisk-controller/azuredisk, DaemonSet/csi-azuredisk-node/azuredisk]
      missing: [env AZURE_CREDENTIAL_FILE, mount /etc/kubernetes]
      reason: The driver reads its configuration from the Secret cloud-config, not from a file on the host.
    - in: [Deployment/csi-azuredisk-controller/azuredisk, DaemonSet/csi-azuredisk-node/azuredisk]
      missing: [flag --custom-user-agent, flag --user-agent-suffix, env AZURE_GO_SDK_LOG_LEVEL]
      reason: The user agent and the SDK log level are not customized.
    - in: [DaemonSet/csi-azuredisk-node/node-driver-registrar]
      missing: [flag --http-endpoint]
      reason: The registrar has no liveness probe.
    - in: [ServiceAccount/csi-azuredisk-controller-sa]
      missing: [permission list secrets]
      reason: The driver and its sidecars get Secrets by name.
    - in: [DaemonSet/csi-azuredisk-node/liveness-probe]
      missing: [flag --health-port]
      reason: --http-endpoint sets the same port, on localhost only.
    - in: [DaemonSet/csi-azuredisk-node/azuredisk]
      missing: [flag --allow-empty-cloud-config=true]
      reason: The cloud configuration is always provided, so a missing one is an error.
    - in: [Deployment/csi-azuredisk-controller]
      missing:
        - "flag --feature-gates=Topology=true,VolumeAttributesClass=true"
        - "flag --feature-gates=RecoverVolumeExpansionFailure=true,VolumeAttributesClass=true"
      reason: These feature gates are enabled by default in the sidecars' versions.
    - in: [Deployment/csi-azuredisk-controller/azuredisk, DaemonSet/csi-azuredisk-node/azuredisk]
      missing:
        - flag --volume-attach-limit
        - flag --reserved-data-disk-slot-num
        - flag --support-zone
        - flag --get-node-info-from-labels
        - flag --get-nodeid-from-imds
        - flag --enable-otel-tracing
        - flag --disable-avset-nodes
        - flag --vm-type
        - flag --vmss-cache-ttl-seconds
        - flag --kube-api-qps
        - flag --kube-api-burst
        - flag --enable-traffic-manager
        - flag --traffic-manager-port
        - flag --feature-gates=NodeDrivenAttachDetach=false
        - "flag --feature-gates=NodeDrivenAttachDetach=false,KataMount=false"
      reason: Upstream sets the binary's default value.
