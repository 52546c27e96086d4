#!/usr/bin/env bash
# Purpose: functions for the checkpoints of the kubelet's CPU and memory managers. It refuses those of another policy.
# Inputs:  none
# Effect:  none by itself

# drop_checkpoints: the node must be drained, because running containers lose their reservations.
drop_checkpoints() {
  systemctl stop kubelet
  remove_file /var/lib/kubelet/cpu_manager_state || true
  remove_file /var/lib/kubelet/memory_manager_state || true
}

# checkpoints_are_stale: whether the configuration files name other policies. A flag takes precedence over them.
checkpoints_are_stale() {
  local manager stored wanted
  for manager in cpu memory; do
    stored=$(sed -nE 's/.*"policyName": *"([^"]*)".*/\1/p' "/var/lib/kubelet/${manager}_manager_state" 2>/dev/null || true)
    wanted=$(cat /var/lib/kubelet/config.yaml /etc/kubernetes/kubelet.conf.d/*.conf 2>/dev/null |
      sed -nE "s/^${manager}ManagerPolicy: *[\"']?([A-Za-z]*).*/\1/p" | tail -1 || true)
    wanted=${wanted:-none}
    if [[ -n $stored && ${stored,,} != "${wanted,,}" ]] &&
      ! grep -qsr -e "--$manager-manager-policy" /var/lib/kubelet/kubeadm-flags.env /etc/{default,sysconfig}/kubelet /etc/systemd/system/kubelet.service.d; then
      return 0
    fi
  done
  return 1
}
