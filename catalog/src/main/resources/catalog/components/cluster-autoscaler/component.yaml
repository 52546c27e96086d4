# Scales MachineDeployments that say between which numbers: github.com/kubernetes/autoscaler, for machine-controller's API.
name: cluster-autoscaler
title: deploy cluster-autoscaler
gives: autoscaling of MachineDeployments that enable it
wanted: addons.addons[].name
after: [machine-controller]
namespace: kube-system
ready: [Deployment/cluster-autoscaler]
images:
  autoscaler:
    "1.33": registry.k8s.io/autoscaling/cluster-autoscaler:v1.33.4
    "1.34": registry.k8s.io/autoscaling/cluster-autoscaler:v1.34.3
    "1.35": registry.k8s.io/autoscaling/cluster-autoscaler:v1.35.2
    "1.36": registry.k8s.io/autoscaling/cluster-autoscaler:v1.36.1
    "1.37": registry.k8s.io/autoscaling/cluster-autoscaler:v1.37.0
manifests: [access.yaml, controller.yaml]
upstream:
  project: https://github.com/kubernetes/autoscaler
  version: v1.37.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes/autoscaler/tree/cluster-autoscaler-chart-9.61.0/cluster-autoscaler/charts/cluster-autoscaler
  helmValues: [cloudProvider=clusterapi, autoDiscovery.namespace=kube-system, fullnameOverride=cluster-autoscaler]
  differences:
    - in: [ServiceAccount/cluster-autoscaler]
      missing:
        - permission get+list+watch daemonsets.extensions
        - permission get+list+patch+watch jobs.extensions
        - permission get+list+watch replicasets.extensions
      reason: Kubernetes no longer serves this API.
    - in: [ServiceAccount/cluster-autoscaler]
      missing:
        - permission create+patch endpoints
        - permission get+update endpoints named cluster-autoscaler
        - permission create leases.coordination.k8s.io
        - permission get+update leases.coordination.k8s.io named cluster-autoscaler
      reason: Leader election uses leases in kube-system only, where a Role grants them.
    - in: [ServiceAccount/cluster-autoscaler]
      missing: [permission patch jobs.batch]
      reason: The autoscaler only reads Jobs.
    - in: [ServiceAccount/cluster-autoscaler]
      missing:
        - permission get+list+watch capacitybuffers.autoscaling.x-k8s.io
        - permission patch+update capacitybuffers/status.autoscaling.x-k8s.io
        - permission get+list+watch capacityquotas.autoscaling.x-k8s.io
        - permission patch+update capacityquotas/status.autoscaling.x-k8s.io
        - permission get+list+patch+update+watch provisioningrequests.autoscaling.x-k8s.io
        - permission get+list+patch+update+watch provisioningrequests/status.autoscaling.x-k8s.io
        - permission create+patch+update podtemplates
      reason: Capacity buffers, capacity quotas and provisioning requests are disabled by default, and their CRDs are not installed.
    - in: [Deployment/cluster-autoscaler]
      missing: [flag --logtostderr, flag --stderrthreshold, flag --v=4]
      reason: The autoscaler logs to stderr by default, at verbosity 2 here.
    - in: [Deployment/cluster-autoscaler]
      missing: [env POD_NAMESPACE, env SERVICE_ACCOUNT]
      reason: The Cluster API provider does not read these variables.
