#!/usr/bin/env bash
# Purpose: collects the cluster's ID and, on a control plane, its record and its lock.
# Inputs:  none
# Effect:  none
# shellcheck disable=SC2154 # content is set by load

state=/var/lib/kubeone
if load $state/cluster-id; then fact id "${content%$'\n'}"; fi
if load $state/cluster.json; then fact record "${content%$'\n'}"; fi
if load $state/run-lock && written=$(stat -c %Y $state/run-lock 2>/dev/null); then
  printf -v now '%(%s)T' -1
  fact lock "${content%$'\n'}" $((now - written))
fi
if [[ -e /run/control-plane-upkeep/renewing ]]; then fact renewing; fi
