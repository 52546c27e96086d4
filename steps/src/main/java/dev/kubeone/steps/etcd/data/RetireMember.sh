#!/usr/bin/env bash
# Purpose: stop a former etcd member permanently, and leave its host ready to join again.
# Inputs:  NODE   the node name
#          KEPT   the directory for its data, manifests and kubeconfigs
# Effect:  no control plane runs or can start here. The host looks like an unfinished join, which the next join cleans up.

stop_control_plane "$NODE"
touch "$KUBEONE_STATE/join-started"
# Without the record, drift repair cannot put the manifests back, which could start a new, empty etcd cluster.
rm -rf "$KUBEONE_STATE"/{record,initialized,joined,etcd-generation}
install -d -m 700 "${KEPT%/*}" "$KEPT"
for path in /etc/kubernetes/manifests/{etcd,kube-apiserver,kube-controller-manager,kube-scheduler}.yaml \
  /etc/kubernetes/{kubelet,admin,super-admin}.conf; do
  if [[ -e $path ]]; then mv -f "$path" "$KEPT/"; fi
done
keep_data "$KEPT"
sync -f /etc/kubernetes
changed "former member stopped"
