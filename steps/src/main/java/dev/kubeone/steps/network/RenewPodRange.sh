#!/usr/bin/env bash
# Purpose: give the pods of this host a network: flannel's plugin, addresses of the range that its node has now, the routes to pods of
#          other nodes, and the way to Services.
# Inputs:  NODE       its name
#          ALONE      true if the cluster has no other node
#          SERVICES   their network
# Effect:  flannel's plugin is there, and it has read the range; kube-proxy has written its rules again; the bridge has an address in the
#          range; where that was another, the kubelet makes the network of each pod once more, which restarts its containers

node() { kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=5s get node "$NODE" -o "jsonpath={$1}"; }
range() { node .spec.podCIDR; }
given() { [[ -n $(range) ]]; }
wait_until 60 "node $NODE to get a range" given ||
  fail "node $NODE gets no range of addresses for its pods" "see that the kube-controller-manager runs; then retry"
in_range() { [[ -z $(bridge) || $(bridge) == "$(bridge_in "$(range)")" ]]; }
all_routed() { [[ $ALONE == true ]] || routed; }

# deploy_again <labels>: a new pod of a DaemonSet here. The kubelet may delete those of its own node.
deploy_again() {
  kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout=60s get pods -A --field-selector "spec.nodeName=$NODE" -l "$1" \
    --no-headers -o custom-columns=:metadata.namespace,:metadata.name |
    while read -r namespace name; do
      kubectl --kubeconfig /etc/kubernetes/kubelet.conf -n "$namespace" delete pod "$name" --wait=false >/dev/null
    done
}

# Its pod brings the plugin along when it starts.
configured() { for file in /etc/cni/net.d/*.conf*; do if [[ -e $file ]]; then return; fi; done; return 1; }
has_plugin() { configured && { [[ ! -e /etc/cni/net.d/10-flannel.conflist || $(missing_plugin 10-flannel.conflist) != */flannel ]]; }; }
if ! has_plugin; then
  deploy_again app=flannel
  wait_until 120 "flannel's plugin" has_plugin ||
    fail "flannel has not brought back its plugin and its configuration" "see its pod on this node: kubectl get pods -A -o wide; then retry"
  changed "flannel's plugin and its configuration"
fi

# kube-proxy writes all of its rules when it starts; those that somebody else has taken away it misses for an hour.
api=$(service_address "${SERVICES:-}" 1)
served() { ask_api "https://$api/livez"; }
if [[ -n $api ]] && ! served >/dev/null && service_rules_missing "$api"; then
  deploy_again k8s-app=kube-proxy
  wait_until 90 "the way to Services" served ||
    fail "kube-proxy has started again, and Services are not reached: $(served || true)" \
      "see its log: kubectl -n kube-system logs -l k8s-app=kube-proxy; then retry"
  changed "rules of kube-proxy"
fi

if in_range && all_routed && announced "$(node .metadata.annotations)"; then exit 0; fi
marker=$(mktemp)
trap 'rm -f "$marker"' EXIT
renewed() { [[ /run/flannel/subnet.env -nt $marker ]]; }
pkill -x flanneld || true # the kubelet starts it again
wait_until 120 "flannel to read the range" renewed ||
  fail "flannel does not start again on this host" "see its log: kubectl get pods -A -o wide, then kubectl logs; then retry"
wait_until 60 "the routes to pods of other nodes" all_routed ||
  fail "flannel has started again, and made no routes to pods of other nodes" "see its log: kubectl get pods -A -o wide, then kubectl logs; then retry"
if in_range; then
  changed "routes between nodes"
  exit 0
fi
while read -r interface; do remove_interface "$interface"; done < <(interfaces master cni0 type veth)
remove_interface cni0
for process in $(pgrep -x pause); do
  if [[ $(readlink "/proc/$process/ns/net") != "$(readlink /proc/1/ns/net)" ]]; then kill "$process" || true; fi
done
changed "network of pods"
