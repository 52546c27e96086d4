#!/usr/bin/env bash
# Purpose: have kubeadm bring once more what it keeps in every cluster.
# Inputs:  KUBEADM_CONFIG   as for kubeadm init on this host
#          ADDONS           names of the objects, separated by spaces: coredns, kube-dns, kube-proxy, kubeadm-config, kubelet-config,
#                           ConfigMap/coredns, ConfigMap/kube-proxy, cluster-info, and KIND/NAME of roles and bindings
# Effect:  they are in the cluster as kubeadm makes them

# restore_one <addon> <kind>: the object of that kind alone; what people have set on the others stays. The address of a Service can only
# be given to a new one.
restore_one() {
  kubeadm init phase addon "$1" --config "$config" --print-manifest |
    awk -v kind="$2" 'BEGIN {RS = "---\n"} $0 ~ "(^|\n)kind: " kind "\n"' |
    kubectl --kubeconfig /etc/kubernetes/admin.conf replace --force -f -
}

# bind_role <role>: to nodes and to hosts that join. kubeadm's own phase would overwrite the ConfigMap that it is for.
bind_role() {
  local kubectl=(kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system) map=${1#*:}
  "${kubectl[@]}" create role "$1" --verb get --resource configmaps --resource-name "${map#nodes-}" --dry-run=client -o yaml |
    "${kubectl[@]}" auth reconcile -f -
  "${kubectl[@]}" create rolebinding "$1" --role "$1" --group system:nodes --group system:bootstrappers:kubeadm:default-node-token \
    --dry-run=client -o yaml | "${kubectl[@]}" auth reconcile -f -
}

config=$(mktemp)
trap 'rm -f "$config"' EXIT
printf '%s' "$KUBEADM_CONFIG" >"$config"
for addon in $ADDONS; do
  case $addon in
    kube-dns) restore_one coredns Service ;;
    */system:coredns) restore_one coredns "${addon%/*}" ;;
    */kubeadm:node-proxier) restore_one kube-proxy ClusterRoleBinding ;;
    ClusterRoleBinding/* | cluster-info) kubeadm init phase bootstrap-token --skip-token-print --config "$config" ;;
    RoleBinding/*) bind_role "${addon#*/}" ;;
    ConfigMap/*) restore_one "${addon#*/}" ConfigMap ;;
    *-config) kubeadm init phase upload-config "${addon%-config}" --config "$config" ;;
    *) kubeadm init phase addon "$addon" --config "$config" ;;
  esac
  changed "$addon"
done
