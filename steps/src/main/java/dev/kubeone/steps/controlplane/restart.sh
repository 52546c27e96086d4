#!/usr/bin/env bash
# Purpose: functions that restart control plane components on this host together.
# Inputs:  none
# Effect:  none by itself

# send_heartbeats: renews this node's lease through the API endpoint, for about five minutes. The kubelet uses this host's API server,
# and after 50 seconds without a heartbeat, all pods of the node are marked not ready. Needs pki/certificates.sh.
send_heartbeats() {
  local node said
  node=$(node_name)
  if [[ -z $node ]]; then return 0; fi
  for _ in {1..30}; do
    # This fails if no other API server runs, and then no other controller manager watches the node.
    said=$(kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 5s -n kube-node-lease patch lease "$node" \
      --type merge --patch "{\"spec\":{\"renewTime\":\"$(date -u +%FT%T.000000Z)\"}}" 2>&1) ||
      echo "could not renew the lease of node $node: ${said##*$'\n'}"
    sleep 10 >/dev/null 2>&1
  done
}

# restart_components <component…>: stops the kubelet meanwhile, so that none of them starts before all have stopped. The API
# server reports that it is not ready and finishes its requests first.
restart_components() {
  local name
  send_heartbeats &
  heartbeats=$!
  trap 'kill "$heartbeats" 2>/dev/null || true; systemctl start kubelet' EXIT
  systemctl stop kubelet
  if [[ " $* " == *" etcd "* ]]; then
    stop_processes kube-apiserver
    hand_over_leadership
  fi
  stop_processes "$@"
  unit_does start kubelet
  for name in "$@"; do
    wait_until 180 "$name to be healthy" healthy "$name" ||
      fail "$name is not healthy after its restart: $(log_ending "$name")" "check its logs in /var/log/pods on the host, then retry"
    if [[ $name == kube-apiserver ]]; then stop_stale_leader; fi
  done
  trap - EXIT
  kill "$heartbeats" 2>/dev/null || true
}
