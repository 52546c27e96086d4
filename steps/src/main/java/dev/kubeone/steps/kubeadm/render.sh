#!/usr/bin/env bash
# Purpose: a function that renders static pod manifests without installing them.
# Inputs:  none
# Effect:  none by itself

# render_phase <kubeadm configuration> <directory> <phase of kubeadm init…>: etcd's manifest never founds a cluster, even with
# a configuration from an older release or another tool.
render_phase() {
  install -d -m 700 "$2"
  KUBEADM_INIT_DRYRUN_DIR=$2 kubeadm init phase "${@:3}" --config "$1" --dry-run >/dev/null || return
  # Depending on the release, kubeadm writes to a subdirectory.
  find "$2" -mindepth 2 -name '*.yaml' -exec mv -t "$2" {} +
  if [[ $3 == etcd ]]; then never_found "$2/etcd.yaml"; fi
}

# never_found <manifest of etcd>: adds the flag where kubeadm would put it
never_found() {
  if grep -q -e --initial-cluster-state=existing "$1"; then return 0; fi
  sed -i -E -e '/--initial-cluster-state=/d' -e "s/^( *- )['\"]?--initial-cluster=.*/&\n\1--initial-cluster-state=existing/" "$1"
  grep -q -e --initial-cluster-state=existing "$1" ||
    fail --decision "etcd's static pod manifest has no --initial-cluster flag" "add --initial-cluster-state=existing to it, then retry"
}
