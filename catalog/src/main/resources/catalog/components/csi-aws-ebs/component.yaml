# Authenticates like the cloud controller manager: with the instance profile of the control planes, or with STATIC_CREDENTIALS.
name: csi-aws-ebs
title: deploy AWS' storage driver
gives: EBS volumes and snapshots
wanted: cloudProvider.aws and not cloudProvider.disableBundledCSIDrivers
needs: [csi-external-snapshotter, default-storage-class]
reads: [credentials]
namespace: kube-system
ready: [Deployment/ebs-csi-controller, DaemonSet/ebs-csi-node]
images:
  driver: public.ecr.aws/ebs-csi-driver/aws-ebs-csi-driver:v1.67.2
  attacher: public.ecr.aws/csi-components/csi-attacher:v4.13.0-eksbuild.3
  liveness: public.ecr.aws/csi-components/livenessprobe:v2.20.0-eksbuild.3
  registrar: public.ecr.aws/csi-components/csi-node-driver-registrar:v2.18.0-eksbuild.3
  provisioner: public.ecr.aws/csi-components/csi-provisioner:v6.4.0-eksbuild.3
  resizer: public.ecr.aws/csi-components/csi-resizer:v2.3.0-eksbuild.3
  snapshotter: public.ecr.aws/csi-components/csi-snapshotter:v8.7.0-eksbuild.2
manifests: [controller.yaml, node.yaml, driver.yaml]
upstream:
  project: https://github.com/kubernetes-sigs/aws-ebs-csi-driver
  version: v1.67.2
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/tree/helm-chart-aws-ebs-csi-driver-2.67.2/charts/aws-ebs-csi-driver
  helmValues: [sidecars.snapshotter.forceEnable=true, node.enableWindows=false]
  cluster: {addons: {addons: [{name: csi-aws-ebs, params: {STATIC_CREDENTIALS: "true"}}]}}
  differences:
    - in: [ServiceAccount/ebs-csi-controller-sa]
      missing:
        - permission get+list+watch volumegroupsnapshotclasses.groupsnapshot.storage.k8s.io
        - permission get+list+patch+update+watch volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io
        - permission patch+update volumegroupsnapshotcontents/status.groupsnapshot.storage.k8s.io
      reason: Volume group snapshots are disabled with a feature gate, and their CRDs are not installed.
    - in: [Deployment/ebs-csi-controller, DaemonSet/ebs-csi-node]
      missing:
        - flag --csi-address=/var/lib/csi/sockets/pluginproxy/csi.sock
        - mount /var/lib/csi/sockets/pluginproxy
        - "flag --endpoint=unix:///var/lib/csi/sockets/pluginproxy/csi.sock"
        - "flag --endpoint=unix:/csi/csi.sock"
      reason: The CSI socket is /csi/csi.sock in every storage driver of the catalog.
    - in: [Deployment/ebs-csi-controller, DaemonSet/ebs-csi-node]
      missing: [flag --v]
      reason: The sidecars log at their default verbosity.
    - in: [DaemonSet/ebs-csi-node/node-driver-registrar]
      missing: [flag --http-endpoint, mount /var/lib/kubelet/plugins/ebs.csi.aws.com]
      reason: The registrar has no liveness probe.
    - in: [Deployment/ebs-csi-controller/ebs-plugin]
      missing: [env AWS_ACCESS_KEY_ID, env AWS_SECRET_ACCESS_KEY]
      reason: Set only with the parameter STATIC_CREDENTIALS.
    - in: [Deployment/ebs-csi-controller/ebs-plugin]
      missing: [flag --user-agent-extra, env AWS_EC2_ENDPOINT, env AWS_SAGEMAKER_ENDPOINT]
      reason: The user agent and the AWS endpoints are not customized.
    - in: [Deployment/ebs-csi-controller/csi-provisioner, Deployment/ebs-csi-controller/csi-resizer]
      missing: [flag --feature-gates=VolumeAttributesClass=false, env ENABLE_VAC_FALLBACK]
      reason: These are for clusters without the v1 VolumeAttributesClass API, which both sidecars detect themselves.
    - in: [Deployment/ebs-csi-controller/csi-attacher]
      missing: [flag --feature-gates=MutableCSINodeAllocatableCount=true]
      reason: This feature gate is enabled by default in this version of the attacher.
