#!/usr/bin/env bash
# Purpose: collects the file modes and ownership that the CIS benchmark rejects.
# Inputs:  CIS_HARDENING   "true" if the manifest enables it
# Effect:  none

if [[ $CIS_HARDENING != true ]] || ! is_node; then exit 0; fi
while read -r mode wanted path; do fact modes "$path" "$mode" "$wanted"; done < <(loose_modes)
if [[ -e /etc/kubernetes/manifests/etcd.yaml && -d /var/lib/etcd ]]; then fact etcdOwner "$(stat -Lc %U:%G /var/lib/etcd)"; fi
