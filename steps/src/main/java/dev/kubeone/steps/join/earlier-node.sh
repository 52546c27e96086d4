#!/usr/bin/env bash
# Purpose: remove leftovers of a previous node that the next node would inherit: kubelet state files and the interfaces of
#          known CNI plugins. A stale interface keeps its address and breaks pod networking, as does one that is created
#          before flannel has read the new node's range.
# Inputs:  none
# Effect:  none by itself

interfaces() { ip -o link show "$@" 2>/dev/null | awk -F': ' '{sub(/@.*/, "", $2); print $2}'; }
remove_interface() {
  if ip link delete "$1" 2>/dev/null; then changed "interface $1 removed"; fi
}

# pod_interfaces: prints the host interfaces created by known CNI plugins
pod_interfaces() {
  local path known='^(cni0|cbr0|flannel\.[0-9]+|flannel-v6\.[0-9]+|flannel-wg|cilium_.*|lxc_health|lxc[0-9a-f]{10,}|cali[0-9a-f]{8,}|vxlan\.calico|vxlan-v6\.calico|wireguard\.cali|weave|kube-bridge|kube-ipvs0|kube-dummy-if|nodelocaldns|antrea-.*|genev_sys_.*)$'
  for path in /sys/class/net/*; do
    if [[ ${path##*/} =~ $known ]]; then echo "${path##*/}"; fi
  done
}

remove_pod_interfaces() {
  local bridge interface
  for bridge in cni0 cbr0; do
    if [[ -d /sys/class/net/$bridge ]]; then
      while read -r interface; do remove_interface "$interface"; done < <(interfaces master "$bridge" type veth)
    fi
  done
  for interface in $(pod_interfaces); do remove_interface "$interface"; done
  rm -rf /run/flannel
}

# kubelet_files: prints old certificates, which the kubelet prefers to the credentials from kubeadm although the new cluster does
# not trust them, and manager state files, which prevent it from starting with a different policy
kubelet_files() {
  local path folder=/var/lib/kubelet
  for path in "$folder"/pki/kubelet-{client,server}-* "$folder"/{cpu,memory}_manager_state; do
    if [[ -e $path || -L $path ]]; then echo "$path"; fi
  done
}

remove_earlier_node() {
  local path
  remove_pod_interfaces
  while read -r path; do
    rm -f "$path"
    changed "$path of an earlier node removed"
  done < <(kubelet_files)
}
