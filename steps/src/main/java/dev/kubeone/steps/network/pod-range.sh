#!/usr/bin/env bash
# Purpose: functions for the pod addresses on a node that uses a bridge, and for the routes to other nodes.
# Inputs:  none
# Effect:  none by itself

# bridge: prints the bridge address, if any
bridge() { if [[ $(ip -4 -o address show cni0 2>/dev/null) =~ inet\ ([^ ]+) ]]; then echo "${BASH_REMATCH[1]}"; fi; }

# routed: whether the flannel routes to pods on other nodes exist. flannel creates them when it starts and when a node joins, and
# does not notice if a network restart removes them. Returns 2 if the routes cannot be read.
routed() {
  local name network family routes route found
  if [[ ! -f /run/flannel/subnet.env ]]; then return 0; fi
  while IFS='=' read -r name network; do
    case $name in
      FLANNEL_NETWORK) family=-4 ;;
      FLANNEL_IPV6_NETWORK) family=-6 ;;
      *) continue ;;
    esac
    if [[ -z $network ]]; then continue; fi
    routes=$(ip "$family" route show root "$network") || return 2
    found=false
    while read -r route; do
      if [[ -n $route && ! $route =~ \ dev\ (cni0|cali) ]]; then found=true; fi
    done <<<"$routes"
    if [[ $found == false ]]; then return 1; fi
  done </run/flannel/subnet.env
}

# announced <annotations>: whether the Node has current annotations from which other nodes build their routes to it. flannel
# writes them when it starts, so a recreated Node lacks them. Packets sent to a stale MAC address are dropped.
announced() {
  local address=/sys/class/net/flannel.1/address
  [[ $1 == *flannel.alpha.coreos.com/public-ip* ]] &&
    { [[ ! -r $address || $1 != *VtepMAC* ]] || [[ $1 == *"$(<$address)"* ]]; }
}

# bridge_in <range>: prints the expected bridge address for a node's range
bridge_in() {
  local a b c d
  IFS=. read -r a b c d <<<"${1%/*}"
  echo "$a.$b.$c.$((d + 1))/${1#*/}"
}

# plugins <file>: prints the plugins that a CNI configuration references. Calico and Canal also have a type in their policy
# section.
plugins() {
  local text=''
  IFS= read -rd '' text <"$1" || true
  while [[ $text =~ \"policy\":[[:space:]]*\{[^}]*\} ]]; do text=${text/"${BASH_REMATCH[0]}"/}; done
  while [[ $text =~ \"type\":[[:space:]]*\"([a-z0-9_-]+)\"(.*) ]]; do
    echo "${BASH_REMATCH[1]}"
    text=${BASH_REMATCH[2]}
  done
}

# missing_plugin <CNI configuration name>: prints the first referenced plugin that is not installed, or the path of the
# configuration if flannel is running without one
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
