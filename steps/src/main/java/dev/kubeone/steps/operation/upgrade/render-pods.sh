#!/usr/bin/env bash
# Purpose: functions that render the new version's static pod manifests without installing them.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          NODE                 the name of this host's node
# Effect:  none by itself
# shellcheck disable=SC2154 # variables of upgrade.sh

own_node=${NODE:-}
rendered=$KUBEONE_STATE/upgrade-manifests

admin() { kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=20s "$@"; }

# render_static_pods: renders the manifests from the same sources as "kubeadm upgrade": the cluster's configuration,
# the node's name and the endpoint in the API server's annotation.
render_static_pods() {
  local cluster endpoint address phase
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
---
$(grep -v '^kubernetesVersion:' <<<"$cluster")
kubernetesVersion: v$KUBERNETES_VERSION
YAML
  for phase in "control-plane all" "etcd local"; do
    # shellcheck disable=SC2086 # the phase has two words
    KUBEADM_INIT_DRYRUN_DIR=$rendered kubeadm init phase $phase --config "$rendered/kubeadm.conf" --dry-run >/dev/null
  done
  # Depending on the release, kubeadm writes to a subdirectory.
  find "$rendered" -mindepth 2 -name '*.yaml' -exec mv -t "$rendered" {} +
}

# keep_newer_etcd: keeps the running etcd if the new release's is older, as kubeadm does.
keep_newer_etcd() {
  local running wanted
  if [[ ! -e $manifests/etcd.yaml || ! -e $rendered/etcd.yaml ]]; then return 0; fi
  running=$(version_of etcd)
  wanted=$(manifests=$rendered version_of etcd)
  if ! printf '%s\n' "${running%%-*}" "${wanted%%-*}" | sort -VC; then
    echo "etcd $running is newer than this release's $wanted and is kept"
    cp -p "$manifests/etcd.yaml" "$rendered/etcd.yaml"
  fi
}

changes_version() { [[ $(version_of "$1") != "$(manifests=$rendered version_of "$1")" ]]; }
