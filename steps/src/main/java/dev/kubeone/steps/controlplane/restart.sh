#!/usr/bin/env bash
# Purpose: functions that restart control plane components on this host together.
# Inputs:  none
# Effect:  none by itself

# restart_components <component…>: stops the kubelet meanwhile, so that none of them starts before all have stopped. The API
# server reports that it is not ready and finishes its requests first. Needs heartbeats.sh and pki/certificates.sh.
restart_components() {
  local name
  send_heartbeats "$(node_name)" &
  heartbeats=$!
  trap 'kill "$heartbeats" 2>/dev/null || true; systemctl start kubelet' EXIT
  systemctl stop kubelet
  if [[ " $* " == *" etcd "* ]]; then
    stop_processes kube-apiserver
    hand_over_leadership
  fi
  stop_processes "$@"
  unit_does start kubelet
  for name in "$@"; do
    wait_until 180 "$name to be healthy" healthy "$name" ||
      fail "$name is not healthy after its restart: $(log_ending "$name")" "check its logs in /var/log/pods on the host, then retry"
    if [[ $name == kube-apiserver ]]; then stop_stale_leader; fi
  done
  trap - EXIT
  kill "$heartbeats" 2>/dev/null || true
}
