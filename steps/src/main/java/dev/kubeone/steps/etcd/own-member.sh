#!/usr/bin/env bash
# Purpose: a function that tells what this host's API server needs of etcd.
# Inputs:  none
# Effect:  none by itself

# Whether this host's API server would be left without any etcd while the member beside it restarts.
depends_on_own_member() {
  [[ -e /etc/kubernetes/manifests/etcd.yaml ]] && ! grep -q -- '--etcd-servers=.*,' /etc/kubernetes/manifests/kube-apiserver.yaml
}
