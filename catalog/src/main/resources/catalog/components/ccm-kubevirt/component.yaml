name: ccm-kubevirt
title: deploy KubeVirt's cloud controller manager
gives: node initialization and load balancers in the infrastructure cluster
wanted: cloudProvider.kubevirt and cloudProvider.external
reads: [credentials]
namespace: kube-system
ready: [Deployment/kubevirt-cloud-controller-manager]
images:
  controller: quay.io/kubevirt/kubevirt-cloud-controller-manager:v0.6.0
manifests: [controller.yaml]
upstream:
  project: https://github.com/kubevirt/cloud-provider-kubevirt
  version: v0.6.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubevirt/cloud-provider-kubevirt/tree/v0.6.0/config/default
  differences:
    - in: [ServiceAccount/cloud-controller-manager, Deployment/kubevirt-cloud-controller-manager]
      missing:
        - permission get+list+watch pods in kube-system
        - permission * services in kube-system
        - permission get+list+update+watch virtualmachineinstances.kubevirt.io in kube-system
        - permission get+list+watch virtualmachines.kubevirt.io in kube-system
        - flag --kubeconfig
        - mount /etc/kubernetes/kubeconfig
      reason: Upstream runs in the infrastructure cluster. Ours runs in the tenant cluster and reaches the infrastructure cluster
        with KUBEVIRT_KUBECONFIG.
