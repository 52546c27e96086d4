#!/usr/bin/env bash
# Purpose: second part of ResetHost: removes the cluster's interfaces, packet filter rules and routes.
# Inputs:  POD_SUBNETS   see ResetHost.sh
# Effect:  rules and routes that the cluster did not create are kept

# IPVS entries have no names. The table belongs to the cluster if the kube-ipvs0 interface exists.
if ip link show kube-ipvs0 >/dev/null 2>&1 && has ipvsadm; then
  ipvsadm --clear
  changed "ipvs services"
fi
# Stale routes and masquerading rules for pod subnets would misroute the pods of a later cluster. Never remove the host's own
# routes, even if the ranges overlap.
pod_routes() {
  local subnet family
  for subnet in $POD_SUBNETS; do
    if [[ $subnet == *:* ]]; then family=-6; else family=-4; fi
    ip "$family" route show root "$subnet" 2>/dev/null | sed "s/^/$family /" || true
  done
}
pod_prefixes=$({ pod_routes | awk '{print $2}' && tr ' ' '\n' <<<"$POD_SUBNETS"; } | grep / | sort -u | sed 's/[.]/\\./g' | paste -sd '|')
remove_pod_interfaces

# Restore the iptables-save output without the cluster's rules, which preserves all other rules.
cluster_rules='KUBE-|NodeLocal DNS Cache|CNI-|cali[-:]|CILIUM_|OLD_CILIUM_|FLANNEL-|WEAVE|ANTREA-'
if [[ -n $pod_prefixes ]]; then cluster_rules+="|^-A POSTROUTING -s ($pod_prefixes) .*-j MASQUERADE"; fi
for program in iptables-nft iptables-legacy ip6tables-nft ip6tables-legacy iptables ip6tables; do
  if has "$program-save" && rules=$("$program-save" 2>/dev/null) && grep -qE "$cluster_rules" <<<"$rules"; then
    grep -vE "$cluster_rules" <<<"$rules" | "$program-restore"
    changed "rules of $program"
  fi
done
if has nft; then
  while read -r family table; do
    nft delete table "$family" "$table"
    changed "nft table $family $table removed"
  done < <(nft list tables 2>/dev/null | awk '$3 ~ /^(kube-proxy|flannel-ipv[46]|cni_plugins_.*|cilium.*|calico(-.*)?)$/ {print $2, $3}')
fi
if has ipset; then
  while read -r set; do
    ipset destroy "$set" || true
    changed "ipset $set removed"
  done < <(ipset list -n 2>/dev/null | grep -E '^(KUBE-|cali[46]|cilium_)' || true)
fi
if ! has iptables-save && ! has iptables-nft-save && ! has nft; then
  echo "kubeone: neither iptables nor nft is installed, so pod and Service rules remain until the next boot"
fi

while read -r family destination rest; do
  if [[ ! $rest =~ proto\ (kernel|dhcp|static|ra)( |$) ]] && ip "$family" route delete "$destination" 2>/dev/null; then
    changed "route to $destination removed"
  fi
done < <(pod_routes)
