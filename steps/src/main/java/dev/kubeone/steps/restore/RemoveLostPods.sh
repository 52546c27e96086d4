#!/usr/bin/env bash
# Purpose: delete the pods of lost nodes, which Kubernetes would report as running for another minute.
# Inputs:  WORK         the work directory, with lost-nodes
#          GENERATION   the number that marks this data as newer than that of former members
#          KUBE_PROXY   optional; the backup's configuration of kube-proxy, which kubeadm init has overwritten
#          and those of etcd/data/expected.sh
# Effect:  controllers recreate their pods; the work directory is deleted

unit_on kubelet
require_expected_data
proxy=$(as_admin -n kube-system get daemonset kube-proxy --ignore-not-found -o name)
if [[ -n ${KUBE_PROXY:-} && -n $proxy ]]; then
  set_key kube-system kube-proxy config.conf "${KUBE_PROXY:-}"
  as_admin -n kube-system rollout restart "$proxy"
fi
write_file "$KUBEONE_STATE/etcd-generation" 0644 "$GENERATION"$'\n' as-it-is || true
if [[ -e $WORK/lost-nodes ]]; then
  while read -r node; do
    kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 120s delete pods --all-namespaces --force --wait=false \
      --field-selector "spec.nodeName=$node" --selector 'tier!=control-plane' </dev/null
    changed "pods of $node deleted"
  done < <(sort -u "$WORK/lost-nodes")
fi
if ! said=$(kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 120s get secrets --all-namespaces 2>&1 >/dev/null); then
  fail "the API server cannot read all Secrets: ${said:0:300}" \
    "add the key that encrypted them to /etc/kubernetes/pki/kubeone/encryption.yaml on this host, then retry"
fi
rm -rf "$WORK"
