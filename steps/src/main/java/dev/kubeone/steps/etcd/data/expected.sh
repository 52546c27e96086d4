#!/usr/bin/env bash
# Purpose: a function that checks that this host's etcd member runs on the data that was prepared for it.
# Inputs:  EXPECTED_CLUSTER_ID, EXPECTED_REVISION   optional; the revision is a minimum
# Effect:  none by itself

read_data_identity() { found_cluster=$(etcd_status cluster_id) && found_revision=$(etcd_status revision); }

# require_expected_data: stops the control plane otherwise, so that it accepts no more writes on the wrong data
require_expected_data() {
  local why
  wait_until 300 "etcd to respond" read_data_identity ||
    fail "etcd does not respond: $(log_ending etcd)" "check that the other control planes were started and can reach port 2380, then retry"
  if [[ ${EXPECTED_CLUSTER_ID:-$found_cluster} != "$found_cluster" ]]; then
    printf -v why 'with cluster ID %x instead of %x' "$found_cluster" "${EXPECTED_CLUSTER_ID:-}"
  elif ((found_revision < ${EXPECTED_REVISION:-0})); then
    why="at revision $found_revision instead of at least ${EXPECTED_REVISION:-}"
  else
    return 0
  fi
  stop_control_plane '.*'
  fail --decision "etcd started $why, so this control plane was stopped again" \
    "check that /etc/kubernetes/manifests/etcd.yaml uses /var/lib/etcd and that its disk is mounted, then retry"
}
