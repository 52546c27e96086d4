#!/usr/bin/env bash
# Purpose: discard what this node has cached about the cluster. The new kubelet also stops pods that no longer exist.
# Inputs:  NODE            the node name
#          CONTROL_PLANE   true or false
# Effect:  the kubelet, kube-proxy, CoreDNS and the agent of the pod network are restarted; the Node exists

kubectl=(kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout 5s)
renewal() { "${kubectl[@]}" -n kube-node-lease get lease "$NODE" --ignore-not-found -o 'jsonpath={.spec.renewTime}'; }
read_renewal() { before=$(renewal); }
renewed() {
  local now
  now=$(renewal) && [[ -n $now && $now != "$before" ]] && "${kubectl[@]}" get node "$NODE"
}

before=
wait_until 480 "the API endpoint" read_renewal ||
  fail "the kubelet's API endpoint does not respond: $(renewal 2>&1 | tail -1)" "check the load balancer and its backends, then retry"
trap 'systemctl start kubelet' EXIT # the step can be skipped after a failure
systemctl stop kubelet
signal_containers KILL 'kube-proxy|coredns|kube-flannel|calico-node|cilium-agent'
wait_until 60 "the API endpoint" read_renewal || true
unit_does start kubelet
changed "kubelet and network agents restarted"
wait_until 120 "the kubelet to report" renewed ||
  fail "the kubelet does not renew the Lease of node $NODE; $(kubelet_error)" "run journalctl -u kubelet on the host, then retry"

# A control plane that joined after the backup has registered a new Node.
if [[ $CONTROL_PLANE == true ]]; then
  wait_until 60 "the control plane label" kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 5s \
    label --overwrite node "$NODE" node-role.kubernetes.io/control-plane=
fi
