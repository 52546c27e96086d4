#!/usr/bin/env bash
# Purpose: functions for the directory in which a backup is verified.
# Inputs:  NAME  the directory's name, which is also the prefix of its containers
# Effect:  none by itself

scratch_root=/var/lib/kubeone/scratch-etcd

scratch_directory() { echo "$scratch_root/$NAME"; }

# remove_scratch <name>: stops a scratch etcd and deletes its data.
remove_scratch() {
  local container
  for container in $(ctr -n k8s.io containers list -q 2>/dev/null | grep "^$1" || true); do
    ctr -n k8s.io tasks delete --force "$container" >/dev/null 2>&1 || true
    ctr -n k8s.io containers delete "$container" >/dev/null 2>&1 || true
  done
  rm -rf "${scratch_root:?}/$1"
}

etcd_image() {
  sed -n 's/^ *image: *"\{0,1\}\([^" ]*\).*/\1/p' /etc/kubernetes/manifests/etcd.yaml | head -n 1
}
