#!/usr/bin/env bash
# Purpose: list the etcd snapshots that this control plane has taken by itself.
# Inputs:  none
# Effect:  none; prints "NAME BYTES" for each file

if [[ -d /var/lib/kubeone-snapshots ]]; then
  find /var/lib/kubeone-snapshots/ -maxdepth 1 -type f -name '*.db' -printf '%f %s\n'
fi
