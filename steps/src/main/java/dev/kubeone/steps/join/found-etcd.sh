#!/usr/bin/env bash
# Purpose: a function that creates the data of a new etcd cluster, which no static pod manifest may do. See decision 31.
# Inputs:  none
# Effect:  none by itself

# found_etcd <kubeadm configuration>: the random token gives every cluster its own ID.
found_etcd() {
  local WORK=$KUBEONE_STATE/new-etcd member
  remove_scratch
  rm -rf "$WORK"
  render_phase "$1" "$WORK" etcd local
  cp "$1" "$WORK/kubeadm.yaml"
  member=$(sed -n 's/^ *- --initial-cluster=//p' "$WORK/etcd.yaml")
  require_image "$(etcd_image)"
  start_scratch "${member%%=*}" --initial-cluster "$member" --initial-advertise-peer-urls "${member#*=}" \
    --initial-cluster-token "$(</proc/sys/kernel/random/uuid)" ||
    fail "etcd could not create its data: $(scratch_error)" "check the etcd image and the free space in $KUBEONE_STATE, then retry"
  stop_scratch
  install -d -m 700 /var/lib/etcd/
  mv -T "$WORK/data/member" /var/lib/etcd/member
  rm -rf "$WORK"
}
