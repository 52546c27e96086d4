#!/usr/bin/env bash
# Purpose: functions for the API server on this host, which follow the prelude in every step's script.
# Inputs:  none
# Effect:  none by itself

# own_api: whether it is ready.
own_api() { [[ $(curl -ks --noproxy '*' --max-time 3 https://127.0.0.1:6443/readyz) == ok ]]; }

# await_restarted_api <seconds>: the only way to wait for it after a restart.
await_restarted_api() { wait_until "$1" "this host's API server" own_api && stop_stale_leader; }

# stop_stale_leader: a controller manager keeps its lease through a short restart of its API server, but its watches can back off
# for a minute. It then misses the nodes' heartbeats and marks all pods not ready. A standby has no watches yet.
stop_stale_leader() {
  local pid program holder
  read -r pid program _ < <(pgrep -oaf '^([^ ]*/)?kube-(apiserver|controller-manager) .*=/etc/kubernetes/') || return 0
  if [[ $program != *kube-controller-manager ]]; then return 0; fi
  if holder=$(kubectl --kubeconfig /etc/kubernetes/controller-manager.conf --request-timeout 5s -n kube-system \
    get lease kube-controller-manager -o 'jsonpath={.spec.holderIdentity}') && [[ $holder != "$(uname -n)"_* ]]; then return 0; fi
  if kill "$pid"; then changed "kube-controller-manager restarted"; fi
}
