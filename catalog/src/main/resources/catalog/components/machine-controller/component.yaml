# Makes machines at the provider, replaces and drains them: github.com/kubermatic/machine-controller.
name: machine-controller
kubeone: machinecontroller
title: deploy machine-controller
gives: worker nodes provisioned from MachineDeployments
wanted: machineController.deploy
namespace: kube-system
ready: [Deployment/machine-controller, Deployment/machine-controller-webhook]
images:
  machineController: quay.io/kubermatic/machine-controller:v1.67.0
manifests: [access.yaml, controller.yaml, definitions.yaml, webhook.yaml]
upstream:
  project: https://github.com/kubermatic/machine-controller
  version: v1.67.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubermatic/machine-controller/blob/v1.67.0/examples/machine-controller.yaml
  cluster: {cloudProvider: {none: null, hetzner: {}}}
  differences:
    - in: [ServiceAccount/machine-controller/machine-controller]
      missing:
        - permission create customresourcedefinitions.apiextensions.k8s.io
        - permission * customresourcedefinitions.apiextensions.k8s.io named machines.machine.k8s.io
        - permission * machines.machine.k8s.io
      reason: These migrate Machines from the API group machine.k8s.io, which our clusters never had.
    - in: [ServiceAccount/machine-controller/machine-controller]
      missing: [permission create endpoints in kube-system, permission * endpoints named machine-controller in kube-system]
      reason: Leader election uses a Lease.
    - in: [ServiceAccount/machine-controller/machine-controller]
      missing:
        - permission * clusters.cluster.k8s.io
        - permission * clusters/status.cluster.k8s.io
        - permission get+list operatingsystemprofiles.operatingsystemmanager.k8c.io in kube-system
      reason: The controller does not use these resources.
    - in: [ServiceAccount/machine-controller/machine-controller-webhook]
      missing: [all permissions]
      reason: Upstream's webhook shares the controller's account. Ours has its own, which can read what a providerSpec refers to.
    - in: [Deployment/machine-controller, Deployment/machine-controller-webhook]
      missing: [flag --log-debug, flag --log-format]
      reason: Logging keeps its defaults.
    - in: [Deployment/machine-controller]
      missing: [flag --worker-count]
      reason: The default of one worker keeps the controller below the providers' rate limits.
    - in: [Deployment/machine-controller]
      missing: [flag --cluster-dns]
      reason: The flag is deprecated and has no effect.
    - in: [Deployment/machine-controller]
      missing: [flag --join-cluster-timeout=25m]
      reason: The parameter JOIN_TIMEOUT sets it; the default is 15m.
    - in: [Deployment/machine-controller-webhook]
      missing: [mount /tmp/cert]
      reason: The certificate is mounted at /etc/webhook.
