#!/usr/bin/env bash
# Purpose: print what this control plane knows about its cluster's configuration.
# Inputs:  none
# Effect:  none; prints lines of a name and base64 content

if [[ ! -s /etc/kubernetes/admin.conf || ! -s /etc/kubernetes/manifests/kube-apiserver.yaml ]]; then
  fail "the host is not a control plane of a kubeadm cluster" "specify a host that runs an API server"
fi

emit() { printf '%s %s\n' "$1" "$(printf '%s' "$2" | base64 -w 0)"; }
kubectl=(kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir '' --request-timeout 15s)

# ask <name> <kubectl arguments…>
ask() {
  local answer
  answer=$("${kubectl[@]}" "${@:2}") ||
    fail "could not read $1 from the Kubernetes API: $("${kubectl[@]}" "${@:2}" 2>&1 | tail -1)" "repair the cluster with the tool that created it"
  emit "$1" "$answer"
}

while read -r name path; do
  if [[ -e $path ]]; then emit "$name" "$(<"$path")"; fi
done < <(settings_files)
for path in /etc/kubernetes/kubelet.conf.d/*.conf; do
  if [[ -s $path && $path != *kubeone* ]]; then emit "kubelet-drop-in/${path##*/}" "$(<"$path")"; fi
done
emit kubelet-extra "$(sed -nE 's/^ *KUBELET_EXTRA_ARGS=//p' /etc/default/kubelet /etc/sysconfig/kubelet 2>/dev/null || true)"
own=$(containerd_settings) || fail "containerd config dump failed" "check /etc/containerd/config.toml"
emit containerd "$own"
emit node "$(node_name)"
emit unmanaged "$(other_static_pods; compgen -G '/etc/containerd/conf.d/*.toml' || true)"
if [[ -e /etc/kubeone/proxy-env ]] && [[ ! -s $KUBEONE_STATE/cluster || -e $KUBEONE_STATE/inherited ]]; then emit kubeOne true; fi
if [[ -s $KUBEONE_STATE/cluster && ! -e $KUBEONE_STATE/inherited ]]; then emit ours true; fi

has_expired() {
  any_ends_within 0 ||
    [[ $(openssl x509 -noout -checkend 0 -in /var/lib/kubelet/pki/kubelet-client-current.pem 2>/dev/null) == *'will expire'* ]]
}

if has_expired && ! "${kubectl[@]}" -n kube-system get configmap kubeadm-config >/dev/null 2>&1; then
  # The rest is read from etcd's database; see StoredCluster.java.
  emit expired true
  exit 0
fi

ask ClusterConfiguration -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'
ask KubeletConfiguration -n kube-system get configmap kubelet-config -o 'jsonpath={.data.kubelet}'
ask KubeProxyConfiguration -n kube-system get configmap kube-proxy --ignore-not-found -o 'jsonpath={.data.config\.conf}'
ask kubeProxy -n kube-system get daemonset kube-proxy --ignore-not-found -o name
ask coreDnsReplicas -n kube-system get deployment coredns --ignore-not-found -o 'jsonpath={.spec.replicas}'

ask apiServers -n kube-system get pods -l component=kube-apiserver \
  -o 'jsonpath={range .items[*]}{.spec.nodeName} {.metadata.annotations.kubeadm\.kubernetes\.io/kube-apiserver\.advertise-address\.endpoint}{"\n"}{end}'
# One line of YAML for each node.
template='{range .items[*]}- [{.metadata.name}, {.metadata.labels}, {.status.addresses}, [{.spec.taints}],'
template+=' "{.metadata.annotations.cluster\.k8s\.io/machine}{.metadata.annotations.cluster\.x-k8s\.io/machine}"]{"\n"}{end}'
ask nodes get nodes -l '!machine-controller/owned-by' -o "jsonpath=$template"

# A kubelet reports its settings from all sources. The lock keeps the lines apart.
# shellcheck disable=SC2016 # expands in the inner shell
"${kubectl[@]}" get nodes -l '!machine-controller/owned-by' -o name | cut -d/ -f2 |
  xargs -P 8 -I {} bash -c 'answer=$("${@:2}" get --raw "/api/v1/nodes/$1/proxy/configz" 2>/dev/null) || exit 0
    flock /etc/kubernetes/admin.conf echo "configz/$1 $(base64 -w 0 <<<"$answer")"' _ {} "${kubectl[@]}"
