#!/usr/bin/env bash
# Purpose: start the control plane on this host after its etcd data was replaced.
# Inputs:  WORK   the work directory
#          and those of etcd/data/expected.sh
# Effect:  etcd has a leader, the API server is ready and can read all Secrets, and the work directory is deleted

# shellcheck disable=SC2317 # clear_alarms calls it
post_to_etcd() { ask_etcd "$1" -f --max-time 300 -d "$2"; }

rm -rf "$WORK"
unit_on kubelet
require_expected_data
wait_until 300 "etcd to elect a leader" etcd_has_leader ||
  fail "etcd has no leader: $(log_ending etcd)" "check that the other control planes were started and can reach port 2380, then retry"
clear_alarms post_to_etcd "$(flag_of etcd quota-backend-bytes $((1 << 31)))"
for component in kube-apiserver kube-controller-manager kube-scheduler; do
  wait_until 240 "$component" healthy "$component" ||
    fail "$component is not ready: $(log_ending "$component")" "check its log in /var/log/pods on the host, then retry"
done
if ! said=$(kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://127.0.0.1:6443 --tls-server-name kubernetes \
  --request-timeout 120s get secrets --all-namespaces 2>&1 >/dev/null); then
  fail "the API server cannot read all Secrets: ${said:0:300}" \
    "add the key that encrypted them to the encryption configuration on every control plane, then retry"
fi
