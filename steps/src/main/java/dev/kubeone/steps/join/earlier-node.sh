#!/usr/bin/env bash
# Purpose: take off a host that is no node, or is none any more, what an earlier node has left and the next one would take up:
#          interfaces of the known pod networks, which keep their address, so that pods get no network, as they do where one is
#          made before flannel has read the next node's range; and what a kubelet has written for itself.
# Inputs:  none
# Effect:  none by itself

interfaces() { ip -o link show "$@" 2>/dev/null | awk -F': ' '{sub(/@.*/, "", $2); print $2}'; }
remove_interface() {
  if ip link delete "$1" 2>/dev/null; then changed "interface $1 removed"; fi
}

# pod_interfaces: those that the known pod networks make for a host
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

# kubelet_files: a certificate that the next cluster does not know, which the kubelet prefers to what kubeadm gives it, and notes of
# managers, with which it does not start under another policy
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
