#!/usr/bin/env bash
# Purpose: a function that recreates pods of this node.
# Inputs:  NODE   the node name
# Effect:  none by itself

# deploy_again <labels>: recreates a DaemonSet pod on this node. The kubelet is authorized to delete the pods of its node.
deploy_again() {
  kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=60s get pods -A --field-selector "spec.nodeName=$NODE" -l "$1" \
    --no-headers -o custom-columns=:metadata.namespace,:metadata.name |
    while read -r namespace name; do
      kubectl --kubeconfig /etc/kubernetes/kubelet.conf -n "$namespace" delete pod "$name" --wait=false >/dev/null
    done
}
