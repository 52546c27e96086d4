#!/usr/bin/env bash
# Purpose: repair pod networking on this host: the flannel plugin, addresses in the node's current range, routes to pods on
#          other nodes, and Service rules.
# Inputs:  NODE       the node name
#          ALONE      true if the cluster has no other node
#          SERVICES   the Service subnet
# Effect:  the flannel plugin is installed and flannel has read the range; kube-proxy has rewritten its rules; the bridge has an
#          address in the range. If the range changed, the kubelet recreates each pod's sandbox, which restarts its containers.
#          The step then waits for the pods in kube-system.

node() { kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=5s get node "$NODE" -o "jsonpath={$1}"; }
range() { node .spec.podCIDR; }
given() { [[ -n $(range) ]]; }
wait_until 60 "node $NODE to get a pod range" given ||
  fail "node $NODE was not assigned a pod range" "check that kube-controller-manager is running, then retry"
in_range() { [[ -z $(bridge) || $(bridge) == "$(bridge_in "$(range)")" ]]; }
all_routed() { [[ $ALONE == true ]] || routed; }

# The flannel pod installs the plugin when it starts.
configured() { for file in /etc/cni/net.d/*.conf*; do if [[ -e $file ]]; then return; fi; done; return 1; }
has_plugin() { configured && { [[ ! -e /etc/cni/net.d/10-flannel.conflist || $(missing_plugin 10-flannel.conflist) != */flannel ]]; }; }
if ! has_plugin; then
  deploy_again app=flannel
  wait_until 120 "flannel's plugin" has_plugin ||
    fail "flannel did not reinstall its plugin and configuration" "check its pod on this node (kubectl get pods -A -o wide), then retry"
  changed "flannel's plugin and its configuration"
fi

# kube-proxy writes all rules when it starts, but takes up to an hour to notice that another process removed them.
api=$(service_address "${SERVICES:-}" 1)
served() { ask_api "https://$api/livez"; }
if [[ -n $api ]] && ! served >/dev/null && service_rules_missing "$api"; then
  deploy_again k8s-app=kube-proxy
  wait_until 90 "Services to be reachable" served ||
    fail "kube-proxy restarted, but Services are still unreachable: $(served || true)" \
      "check its log (kubectl -n kube-system logs -l k8s-app=kube-proxy), then retry"
  changed "kube-proxy rules"
fi

if in_range && all_routed && announced "$(node .metadata.annotations)"; then exit 0; fi
marker=$(mktemp)
trap 'rm -f "$marker"' EXIT
renewed() { [[ /run/flannel/subnet.env -nt $marker ]]; }
pkill -x flanneld || true
skip_back_off renewed
wait_until 120 "flannel to read the range" renewed ||
  fail "flannel did not restart on this host" "check its log (kubectl get pods -A -o wide, then kubectl logs), then retry"
wait_until 60 "the routes to pods on other nodes" all_routed ||
  fail "flannel restarted, but created no routes to pods on other nodes" "check its log (kubectl get pods -A -o wide, then kubectl logs), then retry"
if in_range; then
  changed "routes between nodes"
  exit 0
fi
while read -r interface; do remove_interface "$interface"; done < <(interfaces master cni0 type veth)
remove_interface cni0
for process in $(pgrep -x pause); do
  if [[ $(readlink "/proc/$process/ns/net") != "$(readlink /proc/1/ns/net)" ]]; then kill "$process" || true; fi
done
changed "pod network"

# Until the kubelet reports the new sandboxes, the API shows the pods as ready at unreachable addresses.
system_pods_are_back() {
  local pods address ready host_network
  pods=$(kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=5s -n kube-system get pods --no-headers \
    --field-selector "spec.nodeName=$NODE,status.phase=Running" \
    -o 'custom-columns=:status.podIP,:status.conditions[?(@.type=="Ready")].status,:spec.hostNetwork') || return 1
  while read -r address ready host_network; do
    if [[ -z $address || $host_network == true ]]; then continue; fi
    [[ $ready == True && $(ip route get "$address") == *" dev cni0 "* ]] || return 1
  done <<<"$pods"
}
# A timeout is logged, but does not fail the step: a pod can be unready for other reasons. The run ends with checks of the network.
wait_until 90 "the system pods to be ready at their new addresses" system_pods_are_back || true
