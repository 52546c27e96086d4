#!/usr/bin/env bash
# Purpose: functions that render the new version's static pod manifests without installing them.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          NODE                 the name of this host's node
# Effect:  none by itself
# shellcheck disable=SC2154 # variables of upgrade.sh

# Plans of older releases lack the name. kubeadm names the etcd member after its node.
own_node=${NODE:-$(pod_flag etcd name)}
rendered=$KUBEONE_STATE/upgrade-manifests

admin() { kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=20s "$@"; }

# render_static_pods: renders the manifests from the same sources as "kubeadm upgrade": the cluster's configuration,
# the node's name and the endpoint in the API server's annotation.
render_static_pods() {
  local cluster endpoint address
  cluster=$(admin -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
  endpoint=$(sed -nE "s/^ *kubeadm.kubernetes.io\/kube-apiserver.advertise-address.endpoint: *['\"]?([^'\"]*).*/\1/p" "$manifests/kube-apiserver.yaml")
  if [[ -z $endpoint ]]; then
    fail --decision "$manifests/kube-apiserver.yaml lacks kubeadm's advertise-address.endpoint annotation" "restore the annotation, then retry"
  fi
  address=${endpoint%:*}
  rm -rf "$rendered"
  install -d -m 700 "$rendered"
  cat >"$rendered/kubeadm.conf" <<YAML
$(grep '^apiVersion:' <<<"$cluster")
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: "${address//[][]/}", bindPort: ${endpoint##*:}}
nodeRegistration: {name: "$own_node", criSocket: "unix:///run/containerd/containerd.sock"}
patches: {directory: "$patches"}
---
$(grep -v '^kubernetesVersion:' <<<"$cluster")
kubernetesVersion: v$KUBERNETES_VERSION
YAML
  render_phase "$rendered/kubeadm.conf" "$rendered" control-plane all
  render_phase "$rendered/kubeadm.conf" "$rendered" etcd local
  keep_newer_etcd "$rendered/etcd.yaml"
}

changes_version() { [[ $(version_of "$1") != "$(manifests=$rendered version_of "$1")" ]]; }
