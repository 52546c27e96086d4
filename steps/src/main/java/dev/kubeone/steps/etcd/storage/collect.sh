#!/usr/bin/env bash
# Purpose: collects where this host's etcd member stores its data, and whether a copy would fit. Without a member: which databases and keys remain.
# Inputs:  none
# Effect:  none

if [[ ! -e /etc/kubernetes/manifests/etcd.yaml ]]; then
  for path in /var/lib/{etcd-kept,kubeone-snapshots,kubeone/{snapshots,restore,etcd-inspect}} /var/tmp/kubeone-database.* /etc/kubernetes/pki/kubeone; do
    for entry in "$path"/*; do
      if [[ -e $entry && $entry != */lost+found ]]; then
        fact leftovers "$path"
        break
      fi
    done
  done
  exit 0
fi
found=$(data_elsewhere)
if [[ -n $found ]]; then
  fact elsewhere "${found%% *}" "${found#* }"
elif read -r needed free < <(copy_space) && ((free < needed)); then
  fact tooLittleSpace "$needed" "$free"
fi
