# Has each node install its distribution's security updates by itself. Kubernetes' own packages are held, and stay.
name: unattended-upgrades
title: enable automatic security updates
gives: automatic OS security updates on all nodes
wanted: addons.addons[].name
namespace: kube-system
ready: [DaemonSet/unattended-upgrades-install]
images:
  busybox: docker.io/library/busybox:1.37
manifests: [unattended-upgrades.yaml]
upstream:
  project: https://github.com/kubermatic/kubeone
  version: d3bf1a0d
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubermatic/kubeone/blob/d3bf1a0d/addons/unattended-upgrades/apt.yaml
    - https://github.com/kubermatic/kubeone/blob/d3bf1a0d/addons/unattended-upgrades/yum.yaml
    - https://github.com/kubermatic/kubeone/blob/d3bf1a0d/addons/unattended-upgrades/fluo.yaml
  differences:
    - in: [DaemonSet/unattended-upgrades-install, DaemonSet/yum-cron-install]
      missing: [container unattended-upgrades-install, workload]
      reason: One init container enables updates on Debian, Ubuntu and the RHEL family.
    - in: [Deployment/flatcar-linux-update-operator, DaemonSet/flatcar-linux-update-agent]
      missing: [workload]
      reason: Flatcar updates itself; reboots are not coordinated.
