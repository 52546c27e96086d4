#!/usr/bin/env bash
# Purpose: functions about the addresses of the pods on this node, where a bridge connects them, and the routes to others.
# Inputs:  none
# Effect:  none by itself

# bridge: its address, nothing where there is none
bridge() { ip -4 -o address show cni0 2>/dev/null | awk '{print $4; exit}' || true; }

# routed: whether pods of other nodes are reached, where flannel makes the routes to them. It does so when it starts and when a
# node comes, and never finds out that a restart of the host's network has taken them away. Returns 2 if the routes cannot be read.
routed() {
  local name network family routes
  while IFS='=' read -r name network; do
    case $name in
      FLANNEL_NETWORK) family=-4 ;;
      FLANNEL_IPV6_NETWORK) family=-6 ;;
      *) continue ;;
    esac
    if [[ -z $network ]]; then continue; fi
    routes=$(ip "$family" route show root "$network") || return 2
    if ! grep -qvE ' dev (cni0|cali)|^$' <<<"$routes"; then return 1; fi
  done < <(cat /run/flannel/subnet.env 2>/dev/null || true)
}

# announced <annotations>: whether the Node has what other nodes make their routes to this one of, as it is. flannel writes it when it
# starts; with a Node that is deleted it goes, and the next one has none. Packets to another hardware address are thrown away.
announced() {
  local address=/sys/class/net/flannel.1/address
  [[ $1 == *flannel.alpha.coreos.com/public-ip* ]] &&
    { [[ ! -r $address || $1 != *VtepMAC* ]] || [[ $1 == *"$(<$address)"* ]]; }
}

# bridge_in <range>: the address that it has in a node's range
bridge_in() {
  local a b c d
  IFS=. read -r a b c d <<<"${1%/*}"
  echo "$a.$b.$c.$((d + 1))/${1#*/}"
}

# plugins <file>: those that a pod network's configuration names. Calico and Canal give their policy a type as well.
plugins() {
  tr -d '\n' <"$1" | sed -E 's/"policy": *\{[^}]*\}//g' | { grep -oE '"type": *"[a-z0-9_-]+"' || true; } | sed 's/.*"\([^"]*\)"$/\1/'
}

# missing_plugin <name of a pod network's configuration>: of the programs that it names, the first one that is not there; where flannel runs
# and there is no configuration, that itself
missing_plugin() {
  local type file=/etc/cni/net.d/$1
  if [[ -z $1 ]]; then
    if [[ -s /run/flannel/subnet.env ]]; then echo /etc/cni/net.d/10-flannel.conflist; fi
    return
  fi
  while read -r type; do
    if [[ ! -x /opt/cni/bin/$type ]]; then
      echo "/opt/cni/bin/$type"
      return
    fi
  done < <(plugins "$file")
}
