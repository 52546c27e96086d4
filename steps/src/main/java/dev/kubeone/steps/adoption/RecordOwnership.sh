#!/usr/bin/env bash
# Purpose: mark this node as a member of the cluster.
# Inputs:  CLUSTER   the name in the manifest
# Effect:  the markers that PrepareOs.sh and join.sh write on a new node

if [[ -s $KUBEONE_STATE/cluster && $(<"$KUBEONE_STATE/cluster") != "$CLUSTER" ]]; then
  fail --decision "the host belongs to cluster $(<"$KUBEONE_STATE/cluster")" "remove it from this manifest"
fi
install -d -m 700 "$KUBEONE_STATE"
touch "$KUBEONE_STATE/joined"
write_file "$KUBEONE_STATE/cluster" 0644 "$CLUSTER"$'\n' as-it-is || true
