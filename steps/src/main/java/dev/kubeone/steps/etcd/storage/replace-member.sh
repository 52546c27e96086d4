#!/usr/bin/env bash
# Purpose: functions that restart this host's etcd member with another manifest, while the rest of its control plane is out of service.
# Inputs:  none
# Effect:  none by itself
# shellcheck disable=SC2154 # of controlplane/out-of-service.sh

member_serves() { ask_etcd '/health?exclude=NOSPACE' -f; }

# restart_member <manifest>: restores the previous manifest and fails unless the member returns with its data. After a restart,
# the other components are still withdrawn.
restart_member() {
  local manifest=/etc/kubernetes/manifests/etcd.yaml why
  if cmp -s "$1" "$manifest"; then return 0; fi
  before_member_restart "$1"
  pause_control_plane
  install_pod etcd "$1"
  if wait_until 150 "etcd with its new manifest" member_serves; then
    why=$(member_lost_data)
  else
    why="it is not healthy: $(log_ending etcd)"
  fi
  if [[ -n $why ]]; then
    rm "$manifest"
    withdraw etcd
    put_files_back etcd
    return_withdrawn
    await_restarted_api 180 || why+="; the API server is not ready yet"
    fail --decision "etcd's previous configuration was restored, because with the new one $why" \
      "check its log in /var/log/pods on the host and controlPlaneComponents.etcd in the manifest, cancel this run, then run kubeone-client apply"
  fi
  changed "etcd configured"
}

# replace_member <manifest>: the same, and they return.
replace_member() {
  if cmp -s "$1" /etc/kubernetes/manifests/etcd.yaml; then return 0; fi
  restart_member "$1"
  return_api_server
}
