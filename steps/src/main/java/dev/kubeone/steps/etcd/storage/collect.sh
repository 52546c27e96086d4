#!/usr/bin/env bash
# Purpose: collects where this host's etcd member stores its data, and whether a copy would fit.
# Inputs:  none
# Effect:  none

if [[ ! -e /etc/kubernetes/manifests/etcd.yaml ]]; then exit 0; fi
found=$(data_elsewhere)
if [[ -n $found ]]; then
  fact elsewhere "${found%% *}" "${found#* }"
elif read -r needed free < <(copy_space) && ((free < needed)); then
  fact tooLittleSpace "$needed" "$free"
fi
