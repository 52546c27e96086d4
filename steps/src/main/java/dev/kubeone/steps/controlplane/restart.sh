#!/usr/bin/env bash
# Purpose: a function that restarts control plane components on this host together.
# Inputs:  none
# Effect:  none by itself

# restart_components <component…>: stops the kubelet meanwhile, so that none of them starts before all have stopped. The API
# server reports that it is not ready and finishes its requests first.
restart_components() {
  local name
  trap 'systemctl start kubelet' EXIT
  systemctl stop kubelet
  if [[ " $* " == *" etcd "* ]]; then
    stop_processes kube-apiserver
    hand_over_leadership
  fi
  stop_processes "$@"
  unit_does start kubelet
  trap - EXIT
  for name in "$@"; do
    wait_until 180 "$name to be healthy" healthy "$name" ||
      fail "$name is not healthy after its restart: $(last_error "$name")" "check its logs in /var/log/pods on the host, then retry"
    if [[ $name == kube-apiserver ]]; then stop_stale_leader; fi
  done
}
