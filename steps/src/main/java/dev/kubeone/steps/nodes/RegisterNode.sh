#!/usr/bin/env bash
# Purpose: recreate this host's deleted Node object. The kubelet registers the node at startup.
# Inputs:  NODE   the node name
# Effect:  the kubelet is restarted; its pods keep running

registered() { kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=5s get node "$NODE"; }

if registered >/dev/null 2>&1; then exit 0; fi
systemctl restart kubelet
changed "kubelet restarted"
wait_until 90 "node $NODE to register" registered ||
  fail "the kubelet did not register node $NODE: $(journalctl -u kubelet -n 200 -o cat | grep -E '^[EF][0-9]' | tail -1)" \
    "run journalctl -u kubelet on the host"
