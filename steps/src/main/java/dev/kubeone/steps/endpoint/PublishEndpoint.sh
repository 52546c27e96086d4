#!/usr/bin/env bash
# Purpose: give the new API endpoint to joining nodes, kube-proxy and the controllers that provision machines.
# Inputs:  SERVER   the URL of the endpoint
# Effect:  updates the ConfigMaps cluster-info and kube-proxy, and restarts the workloads that read them at startup

set_field kube-public cluster-info kubeconfig server "$SERVER"
set_field kube-system kube-proxy kubeconfig.conf server "$SERVER"

for workload in daemonset/kube-proxy deployment/machine-controller deployment/operating-system-manager; do
  found=$(as_admin -n kube-system get "$workload" --ignore-not-found -o name)
  if [[ -z $found ]]; then continue; fi
  as_admin -n kube-system rollout restart "$workload" >/dev/null
  changed "$workload restarted"
  wait_until 1500 "$workload to restart" as_admin -n kube-system rollout status "$workload" --timeout 15s ||
    fail "$workload did not finish its restart" "check its pods in kube-system, then retry or skip the step"
done
