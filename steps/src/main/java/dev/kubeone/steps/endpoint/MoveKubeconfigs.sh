#!/usr/bin/env bash
# Purpose: point this node's kubeconfigs at the new API endpoint. Components that use their local API server continue to.
# Inputs:  NODE           the node name
#          SERVER         the URL of the endpoint
#          LOCAL_SERVER   the URL of this host's API server; empty on a worker
# Effect:  updates the kubeconfigs, restarts the processes that read them, and waits until the node is Ready

restart_due=$KUBEONE_STATE/endpoint-changed
kubectl=(kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout 5s)

for name in admin super-admin kubelet controller-manager scheduler; do
  file=/etc/kubernetes/$name.conf
  if [[ ! -s $file ]]; then continue; fi
  current=$(sed -nE '/^ *server: *(.*)$/ {s//\1/p; q}' "$file")
  wanted=$SERVER
  if [[ $name == @(controller-manager|scheduler) || ($name == kubelet && $current == "$LOCAL_SERVER") ]]; then wanted=$LOCAL_SERVER; fi
  if [[ -z $wanted || $current == "$wanted" ]]; then continue; fi
  if [[ -n $LOCAL_SERVER && $current =~ ^https://(localhost|127[.]0[.]0[.]1|\[::1\]): ]]; then continue; fi
  echo "$name" >>"$restart_due"
  write_file "$file" 0600 "$(sed -E "s|^( *server:).*|\1 $wanted|" "$file")"$'\n' as-it-is
done

for name in controller-manager scheduler; do
  if grep -qsx "$name" "$restart_due"; then respawn "kube-$name"; fi
done
if grep -qsx kubelet "$restart_due"; then
  unit_does restart kubelet
  changed "kubelet restarted"
fi
rm -f "$restart_due"

node_ready() { [[ $("${kubectl[@]}" get node "$NODE" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}') == True ]]; }
wait_until 180 "node $NODE to be Ready" node_ready ||
  fail "node $NODE is not Ready; $(kubelet_error)" "run journalctl -u kubelet on the host, then retry or skip the step"
