#!/usr/bin/env bash
# Purpose: stop this node, so that its host can join the cluster again. Its etcd member has already been removed.
# Inputs:  NODE   the name of the node
# Effect:  no pod runs, and the host has no cluster credentials. The etcd data and its logs are in /var/lib/etcd-kept/<time>.
#          Unmanaged static pods and certificates are kept.

manifests=/etc/kubernetes/manifests
others=$KUBEONE_STATE/others
etcd='^etcd .*--peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt'
no_etcd() { ! pgrep -f "$etcd" >/dev/null; }
no_api_server() { ! pgrep -x kube-apiserver >/dev/null; }

# This member may serve wrong data, so it stops first. The API server then stops gracefully, so that load balancers remove it.
remove_file "$manifests/etcd.yaml" || true
pkill -KILL -f "$etcd" || true
if remove_file "$manifests/kube-apiserver.yaml" && systemctl is-active --quiet kubelet; then
  wait_until 60 "the API server to exit" no_api_server || echo "kubeone: stopping the API server by force"
fi
systemctl stop kubelet
pkill -KILL -f "$etcd" || true
wait_until 30 "etcd to exit" no_etcd

kept=/var/lib/etcd-kept/$(date -u +%Y%m%dT%H%M%SZ)
if [[ -d /var/lib/etcd/member ]]; then
  install -d -m 700 "${kept%/*}"
  prune_kept "${kept%/*}"
  install -d -m 700 "$kept"
  if ! error=$(mv -T /var/lib/etcd/member "$kept/member" 2>&1); then
    fail "could not move the etcd data to $kept: ${error:0:300}" "free disk space or move /var/lib/etcd/member elsewhere, then retry"
  fi
  changed "etcd data moved to $kept"
fi
# The errors in these logs must not be attributed to the next member.
for logs in /var/log/pods/kube-system_etcd-*; do
  if [[ -d $logs ]]; then
    install -d -m 700 "${kept%/*}" "$kept"
    mv "$logs" "$kept/"
  fi
done

# kubeadm empties both directories.
keep_static_pods "$others/manifests"
keep_user_files
if [[ -e /etc/kubernetes/kubelet.conf || -e /etc/kubernetes/pki/ca.crt ]]; then
  unit_on containerd
  timeout 300 kubeadm reset phase cleanup-node --cleanup-tmp-dir --cri-socket unix:///run/containerd/containerd.sock </dev/null
  changed "node $NODE reset"
fi
return_user_files
rm -rf "$KUBEONE_STATE"/{initialized,joined,record,upgraded,upgrade-started,etcd-generation,secrets-to-rewrite,api-server-before}
