# Fields that the manifest accepts but this version does not implement. An entry covers a field or a whole block.
# "blocks": a plan that uses the field does not run. "warns": the plan runs with a warning.
# docs/reference/compatibility.md is generated from this list. Remove an entry when its field is implemented.
gaps:
  - path: controlPlane.nodeSets[]
    effect: blocks
    reason: control plane machines are not provisioned
    instead: list the hosts under controlPlane.hosts, or create them with Terraform and pass -t; for a running cluster, use config import
  - path: clusterNetwork.cni.weaveNet
    effect: blocks
    reason: Weave Net is no longer maintained
    instead: deploy a CNI plugin as an addon and set external {}
  - {path: cloudProvider.aws.region, effect: warns, reason: the control plane is not provisioned, instead: controllers use the region of their instance or of cloudProviderSpec}
  - {path: cloudProvider.aws.controlPlane, effect: warns, reason: the control plane load balancer is not provisioned, instead: create one and set apiEndpoint.host}
  - {path: cloudProvider.azure.controlPlane, effect: warns, reason: the control plane load balancer is not provisioned, instead: create one and set apiEndpoint.host}
  - {path: cloudProvider.digitalocean.controlPlane, effect: warns, reason: the control plane load balancer is not provisioned, instead: create one and set apiEndpoint.host}
  - {path: cloudProvider.gce.controlPlane, effect: warns, reason: the control plane load balancer is not provisioned, instead: create one and set apiEndpoint.host}
  - {path: cloudProvider.hetzner.controlPlane, effect: warns, reason: the control plane load balancer is not provisioned, instead: create one and set apiEndpoint.host}
  - {path: cloudProvider.kubevirt.controlPlane, effect: warns, reason: the control plane load balancer is not provisioned, instead: create one and set apiEndpoint.host}
  - {path: cloudProvider.openstack.controlPlane, effect: warns, reason: the control plane load balancer is not provisioned, instead: create one and set apiEndpoint.host}
  - {path: cloudProvider.equinixmetal, effect: warns, reason: "Equinix Metal and its cloud controller manager were discontinued in June 2026", instead: the cluster is installed on the hosts as with provider none}
  - {path: features.dynamicAuditLog.enable, effect: blocks, reason: dynamic audit logging was removed in Kubernetes 1.19, instead: use features.staticAuditLog}
  - path: cloudProvider.kubevirt.storageClasses[]
    effect: blocks
    reason: the KubeVirt CSI operator is not deployed
    instead: deploy the operator and its Tenant as an addon and set cloudProvider.disableBundledCSIDrivers
  - path: cloudProvider.kubevirt.volumeSnapshotClasses[]
    effect: blocks
    reason: the KubeVirt CSI operator is not deployed
    instead: deploy the operator and its Tenant as an addon and set cloudProvider.disableBundledCSIDrivers
