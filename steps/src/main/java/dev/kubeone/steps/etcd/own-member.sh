#!/usr/bin/env bash
# Purpose: a function that checks whether this host's API server depends on the local etcd member.
# Inputs:  none
# Effect:  none by itself

# Whether this host's API server has no etcd endpoint while the local member restarts.
depends_on_own_member() {
  [[ -e /etc/kubernetes/manifests/etcd.yaml ]] && ! grep -q -- '--etcd-servers=.*,' /etc/kubernetes/manifests/kube-apiserver.yaml
}
