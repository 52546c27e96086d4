#!/usr/bin/env bash
# Purpose: redeploy the objects that kubeadm manages in every cluster.
# Inputs:  KUBEADM_CONFIG   as for kubeadm init on this host
#          ADDONS           names of the objects, separated by spaces: coredns, kube-dns, kube-proxy, kubeadm-config, kubelet-config,
#                           ConfigMap/coredns, ConfigMap/kube-proxy, cluster-info, and KIND/NAME of accounts, roles and bindings;
#                           kube-proxy-image updates only the image
# Effect:  the objects exist as kubeadm creates them

without_proxy

# restore_one <addon> <kind>: restores only the object of that kind, which preserves user changes to the others. A Service
# address can be set only on creation.
restore_one() {
  kubeadm init phase addon "$1" --config "$config" --print-manifest |
    awk -v kind="$2" 'BEGIN {RS = "---\n"} $0 ~ "(^|\n)kind: " kind "\n"' |
    kubectl --kubeconfig /etc/kubernetes/admin.conf replace --force -f -
}

# restore_account <addon> <kind of its workload>: the tokens of running pods belong to the deleted account.
restore_account() {
  restore_one "$1" ServiceAccount
  kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system rollout restart "$2/$1"
}

# bind_role <role>: binds the role to nodes and joining hosts. The kubeadm phase would also overwrite the ConfigMap that the role
# grants access to.
bind_role() {
  local kubectl=(kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system) map=${1#*:}
  "${kubectl[@]}" create role "$1" --verb get --resource configmaps --resource-name "${map#nodes-}" --dry-run=client -o yaml |
    "${kubectl[@]}" auth reconcile -f -
  "${kubectl[@]}" create rolebinding "$1" --role "$1" --group system:nodes --group system:bootstrappers:kubeadm:default-node-token \
    --dry-run=client -o yaml | "${kubectl[@]}" auth reconcile -f -
}

# bind_kubelet_client: the kubeadm phase would also overwrite cluster-info, and a restore always needs this binding.
bind_kubelet_client() {
  local kubectl=(kubectl --kubeconfig /etc/kubernetes/admin.conf)
  "${kubectl[@]}" create clusterrolebinding kubeadm:apiserver-kubelet-client --clusterrole system:kubelet-api-admin \
    --user kube-apiserver-kubelet-client --dry-run=client -o yaml | "${kubectl[@]}" auth reconcile -f -
}

# update_proxy_image: the kubeadm phase would also overwrite the user's settings in the ConfigMap.
update_proxy_image() {
  local kubectl=(kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system) image found
  image=$(kubeadm config images list --config "$config" | grep '/kube-proxy:')
  found=$("${kubectl[@]}" get daemonset kube-proxy --ignore-not-found -o name)
  if [[ -n $found ]]; then "${kubectl[@]}" set image "$found" "kube-proxy=$image"; fi
}

# kubeadm requires the directory that its configuration names.
install -d -m 700 "$KUBEONE_STATE/patches"
config=$(mktemp)
trap 'rm -f "$config"' EXIT
printf '%s' "$KUBEADM_CONFIG" >"$config"
for addon in $ADDONS; do
  case $addon in
    kube-proxy-image) update_proxy_image ;;
    kube-dns) restore_one coredns Service ;;
    */system:coredns) restore_one coredns "${addon%/*}" ;;
    */kubeadm:node-proxier) restore_one kube-proxy ClusterRoleBinding ;;
    */kubeadm:apiserver-kubelet-client) bind_kubelet_client ;;
    ServiceAccount/coredns) restore_account coredns deployment ;;
    ServiceAccount/kube-proxy) restore_account kube-proxy daemonset ;;
    */coredns | */kube-proxy) restore_one "${addon#*/}" "${addon%/*}" ;;
    ClusterRole/* | ClusterRoleBinding/* | cluster-info) kubeadm init phase bootstrap-token --skip-token-print --config "$config" ;;
    Role/* | RoleBinding/*) bind_role "${addon#*/}" ;;
    *-config) kubeadm init phase upload-config "${addon%-config}" --config "$config" ;;
    *) kubeadm init phase addon "$addon" --config "$config" ;;
  esac
  changed "$addon"
done
