#!/usr/bin/env bash
# Purpose: a function that keeps this host's node Ready while its API server restarts.
# Inputs:  none
# Effect:  none by itself

# send_heartbeats <node>: renews this node's lease through the API endpoint, for about five minutes. The kubelet uses this host's API server,
# and after 50 seconds without a heartbeat, all pods of the node are marked not ready.
send_heartbeats() {
  local node=$1 said
  if [[ -z $node ]]; then return 0; fi
  for _ in {1..30}; do
    # This fails if no other API server runs, and then no other controller manager watches the node.
    said=$(kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 5s -n kube-node-lease patch lease "$node" \
      --type merge --patch "{\"spec\":{\"renewTime\":\"$(date -u +%FT%T.000000Z)\"}}" 2>&1) ||
      echo "could not renew the lease of node $node: ${said##*$'\n'}"
    sleep 10 >/dev/null 2>&1
  done
}
