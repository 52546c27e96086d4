#!/usr/bin/env bash
# Purpose: bring back the Node object of this host, which somebody deleted: a kubelet registers when it starts.
# Inputs:  NODE   its name
# Effect:  kubelet restarted; its pods go on

registered() { kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=5s get node "$NODE"; }

if registered >/dev/null 2>&1; then exit 0; fi
systemctl restart kubelet
changed "kubelet restarted"
wait_until 90 "node $NODE to register" registered ||
  fail "the kubelet did not register node $NODE: $(journalctl -u kubelet -n 200 -o cat | grep -E '^[EF][0-9]' | tail -1)" \
    "run journalctl -u kubelet on the host"
