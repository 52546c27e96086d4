#!/usr/bin/env bash
# Purpose: make this host's etcd member exit if its data is missing. All its other settings are kept.
# Inputs:  none
# Effect:  the member is restarted with --initial-cluster-state=existing

manifest=/etc/kubernetes/manifests/etcd.yaml
wanted=$KUBEONE_STATE/etcd-protected.yaml
return_withdrawn
cp "$manifest" "$wanted"
never_found "$wanted"
replace_member "$wanted"
record_anew "$manifest"
rm "$wanted"
