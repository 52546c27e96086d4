#!/usr/bin/env bash
# Purpose: update the restored objects that describe the cluster's hosts, before the nodes' agents read them.
# Inputs:  ENDPOINT        the API endpoint that the hosts use, as HOST:PORT
#          REMOVED_NODES   the nodes that were removed after the backup, separated by spaces
# Effect:  the ConfigMaps have the endpoint; those Nodes and their pods are deleted

read_info() { info=$(as_admin -n kube-public get configmap cluster-info --ignore-not-found -o 'jsonpath={.data.kubeconfig}'); }
wait_until 480 "the API endpoint" read_info ||
  fail "the API endpoint does not respond: $(read_info 2>&1 | tail -1)" "check the load balancer and its backends, then retry"

# cluster-info changes last, so that an interrupted attempt is completed.
if [[ $info$'\n' != *"server: https://$ENDPOINT"$'\n'* ]]; then
  set_field kube-system kube-proxy kubeconfig.conf server "https://$ENDPOINT"
  set_field kube-system kubeadm-config ClusterConfiguration controlPlaneEndpoint "'$ENDPOINT'"
  set_field kube-public cluster-info kubeconfig server "https://$ENDPOINT"
  controllers=$(as_admin -n kube-system get deployment machine-controller operating-system-manager --ignore-not-found -o name)
  for controller in $controllers; do as_admin -n kube-system rollout restart "$controller"; done
fi

# Kubernetes would report the pods as running, and route requests to them, for another minute.
for node in $REMOVED_NODES; do
  as_admin delete node "$node" --ignore-not-found --wait=false
  as_admin delete pods --all-namespaces --force --wait=false --ignore-not-found --field-selector "spec.nodeName=$node"
  changed "Node $node deleted"
done
