#!/usr/bin/env bash
# Purpose: collects the state of the pod network on a node, and conflicts with it on other hosts.
# Inputs:  ADDRESS    the address of the host's node
#          NETWORKS   the pod and Service subnets, separated by spaces
# Effect:  none

addresses() {
  local own
  # shellcheck disable=SC2153 # an input
  if own=$(ip -o address show to "$ADDRESS" 2>/dev/null) && [[ -z $own ]]; then
    fact missingAddress "$ADDRESS" "$(ip -o address show scope global | awk '{sub(/\/.*/, "", $4); print $4 " (" $2 ")"}')"
  fi
}

neighbours() {
  local address
  while read -r address; do fact neighbours "$address" gateway; done < <(ip route show default | awk '$2 == "via" {print $3}')
  while read -r _ address _; do fact neighbours "$address" "name server"; done < <(
    grep -hs '^nameserver' /etc/resolv.conf /run/systemd/resolve/resolv.conf || true
  )
}

# routes [a subnet to ignore]: reports routes into the cluster's subnets. Routes of a previous pod network are ignored because they are replaced.
routes() {
  local network family destination route device
  for network in $NETWORKS; do
    if [[ $network == *:* ]]; then family=-6; else family=-4; fi
    while read -r destination route; do
      device=${route##*dev }
      device=${device%% *}
      case $destination in blackhole | unreachable | prohibit) continue ;; esac
      case $device in cni* | flannel* | cali* | cilium* | lxc* | vxlan* | tunl* | kube-* | weave*) continue ;; esac
      fact routes "$destination" "$device"
    done < <(ip "$family" route show root "$network" 2>/dev/null | grep -vxFf <(if [[ -n ${1-} ]]; then ip route show root "$1"; fi) || true)
  done
}

# grown_subnet: while flannel has another subnet than the manifest, reports what is in the way. Its own routes are not.
grown_subnet() {
  local content process
  # Canal keeps this file inside its container.
  process=$(pgrep -xo flanneld) || return 0
  if load "/proc/$process/root/run/flannel/subnet.env" && [[ $content =~ FLANNEL_NETWORK=([0-9./]+) && " $NETWORKS " != *" ${BASH_REMATCH[1]} "* ]]; then
    NETWORKS=${NETWORKS%% *} routes "${BASH_REMATCH[1]}"
    neighbours
  fi
}

# own_node: reads the Node with the kubelet's credentials. A Node that was deleted and registered again may get another pod CIDR,
# while the bridge keeps the old one. Even with the same CIDR it lacks flannel's annotations.
own_node() {
  local node server response is range
  node=$(node_name)
  if [[ -z $node ]]; then return 0; fi
  server_of /etc/kubernetes/kubelet.conf
  if ! response=$(curl -sS --noproxy '*' --max-time 4 --cacert /etc/kubernetes/pki/ca.crt \
    --cert /var/lib/kubelet/pki/kubelet-client-current.pem "$server/api/v1/nodes/$node" 2>&1); then
    fact apiUnreachable "$server" "$(curl_reason "$response")"
    retry
  elif [[ $response =~ \"podCIDR\":\ *\"([0-9./]+)\" ]]; then
    range=${BASH_REMATCH[1]} is=$(bridge)
    if [[ -n $is && $is != "$(bridge_in "$range")" ]]; then fact wrongRange "$is" "$range"; fi
    if [[ -s /run/flannel/subnet.env ]] && ! announced "$response"; then fact missingRoutes flannel; fi
  fi
}

# isolated_pods <configuration>: pods that were created with another CNI configuration, according to libcni's cache
isolated_pods() {
  local file own result pod content
  load "/etc/cni/net.d/$1" && [[ $content =~ $'\n'\ *\"name\":\ *\"([^\"]+)\" ]] || return 0
  own=${BASH_REMATCH[1]}
  for file in /var/lib/cni/results/*-eth0; do
    if [[ ! -e $file || $file == */@("$own"|cni-loopback)-* ]]; then continue; fi
    result=$(<"$file")
    if [[ $result =~ \"K8S_POD_NAMESPACE\",\"([^\"]+)\" ]] && pod=${BASH_REMATCH[1]} &&
      [[ $result =~ \"K8S_POD_NAME\",\"([^\"]+)\" ]] && pod+=/${BASH_REMATCH[1]} &&
      [[ $result =~ \"netns\":\"([^\"]+)\" && -e ${BASH_REMATCH[1]} && $result =~ \"networkName\":\"([^\"]+)\" ]]; then
      fact isolatedPods "$pod" "${BASH_REMATCH[1]}"
    fi
  done
}

lost_address() {
  local joined='' own file content
  if load /etc/kubernetes/manifests/kube-apiserver.yaml && [[ $content =~ --advertise-address=([0-9a-fA-F.:]+) && ${BASH_REMATCH[1]} == "$ADDRESS" ]]; then
    fact advertisesAddress
  fi
  for file in /var/lib/kubelet/kubeadm-flags.env /etc/kubernetes/manifests/kube-apiserver.yaml; do
    if [[ -z $joined ]] && load "$file" && [[ $content =~ --(node-ip|advertise-address)=([0-9a-fA-F.:]+) ]]; then joined=${BASH_REMATCH[2]}; fi
  done
  if [[ -z $joined || $joined == @("$ADDRESS"|0.0.0.0|::) ]]; then return 0; fi
  if own=$(ip -o address show to "$joined" 2>/dev/null) && [[ -z $own && -n $(ip -o address show to "$ADDRESS" 2>/dev/null) ]]; then
    fact lostAddress "$joined"
  fi
}

if ! is_node; then
  for path in /etc/cni/net.d/*.{conf,conflist,json}; do
    if [[ -e $path ]]; then fact configs "$path"; fi
  done
  existing=$(pod_interfaces)
  if [[ -n $existing ]]; then fact interfaces "$existing"; fi
  disabled=/proc/sys/net/ipv6/conf/all/disable_ipv6
  if [[ $NETWORKS == *:* ]] && [[ ! -e $disabled || $(<$disabled) == 1 ]]; then fact ipv6Disabled; fi
  if has ip; then
    addresses
    neighbours
    routes
  fi
  exit 0
fi

config=$(cni_config)
plugin=$(missing_plugin "$config")
if [[ -n $plugin ]]; then fact missingPlugin "$plugin" "${config:-flannel}"; fi
if [[ $config == 10-@(flannel|canal).conflist ]]; then
  routed || case $? in
    1) fact missingRoutes flannel ;;
    *) unknown "the routes to pods" "ip route show failed" ;;
  esac
  isolated_pods "$config"
fi
grown_subnet
lost_address
own_node
