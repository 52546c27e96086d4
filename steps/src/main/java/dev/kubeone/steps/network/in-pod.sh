#!/usr/bin/env bash
# Purpose: functions that test the network from inside a pod on this node, using the host's binaries.
# Inputs:  POD_UID      the pod's uid; its network namespace is entered from the host
#          API_ADDRESS  cluster address of the service "kubernetes"
#          DNS_ADDRESS  cluster address of DNS
#          DNS_NAME     name to resolve
#          DNS_ELSEWHERE  "node=address" of DNS pods on other nodes, separated by spaces
# Effect:  none

in_pod() { nsenter --net="/proc/$process/ns/net" "$@"; }
in_url() { if [[ $1 == *:* ]]; then echo "[$1]"; else echo "$1"; fi; }

reaches_api() {
  [[ $(in_pod curl -ks --noproxy '*' --max-time 3 -o /dev/null -w '%{http_code}' "https://$(in_url "$API_ADDRESS")/readyz") =~ ^(200|401|403)$ ]]
}

# records <server> <name>: prints the number of addresses returned; fails if there is no response. The query uses UDP, as
# resolvers do, and is built manually (RFC 1035, 4.1) so that hosts need no DNS tools. dd sends it as one datagram.
records() {
  local label length header type='\x01' question='\x4b\x31\x01\x00\x00\x01\x00\x00\x00\x00\x00\x00'
  if [[ ${API_ADDRESS:-$1} == *:* ]]; then type='\x1c'; fi
  for label in ${2//./ }; do
    printf -v length '\\x%02x' ${#label}
    question+=$length$label
  done
  # shellcheck disable=SC2016 # expands inside the pod's network namespace
  read -ra header < <(in_pod timeout 2 bash -c 'exec 3<>"/dev/udp/$1/53"
    printf "$2" | dd bs=512 iflag=fullblock status=none >&3
    dd bs=8 count=1 status=none <&3 | od -An -tu1' _ "$1" "$question\\x00\\x00$type\\x00\\x01" 2>/dev/null) || return 1
  echo "${header[7]}"
}
answers() { [[ $(records "$@") == [1-9]* ]]; }

# large_packets <DNS pod>: both the padded request and the metrics response use full-size packets. A refusal counts as a
# response.
large_packets() {
  local code=0
  in_pod curl -s --noproxy '*' --max-time 5 -H "X-Padding: $(printf '%04000d' 0)" -o /dev/null "http://$(in_url "$1"):9153/metrics" || code=$?
  ((code != 28))
}

# complaint <container>: prints a semicolon and the last error in the log of that kube-system container on this node
complaint() {
  local said
  said=$(tail -qn 20 /var/log/pods/kube-system_*/"$1"/*.log 2>/dev/null | grep -i failed | sort |
    sed -nE 's/.* (E[0-9]{4} [^]]*|\[ERROR)\] //p' | tail -1 || true)
  echo "${said:+; $1 reports: ${said:0:300}}"
}

# not_forwarded: prints the host settings that prevent forwarding of pod traffic
not_forwarded() {
  local name
  for name in net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables; do
    if [[ $(sysctl -n "$name") != 1 ]]; then echo "$name is disabled"; fi
  done
  forwarding_rules
}

# unreached <why> <next action>: fails, and includes a cause on this host if there is one
unreached() {
  local cause
  cause=$(not_forwarded 2>/dev/null | sed 1q || true)
  if [[ -n $cause ]]; then fail "$1: $cause" "allow the host to forward packets to and from the pod network; if it still fails, $2"; fi
  fail "$1" "$2"
}

# enter_pod: finds the process whose network namespace in_pod uses
enter_pod() {
  # Processes can exit during the search, which is not an error.
  process=$({ grep -lE "$POD_UID|${POD_UID//-/_}" /proc/[0-9]*/cgroup 2>/dev/null || true; } | sed -n '1s|^/proc/\([0-9]*\)/.*|\1|p')
  if [[ -z $process ]]; then fail "the probe pod is Running but has no process" "check the kubelet log: journalctl -u kubelet"; fi
}

# check_pod_network <timeout per check in seconds>: fails at the first check that does not pass
check_pod_network() {
  local pod server
  enter_pod
  wait_until "$1" "the service address $API_ADDRESS" reaches_api ||
    unreached "a pod cannot reach the service address $API_ADDRESS$(complaint kube-proxy)" \
      "check kube-proxy and the CNI plugin on the node, firewalls, and NetworkPolicies in kube-system"
  for pod in ${DNS_ELSEWHERE:-}; do
    wait_until "$1" "a response from the pod ${pod#*=} on ${pod%%=*}" records "${pod#*=}" "$DNS_NAME" ||
      unreached "a pod gets no response from a pod on ${pod%%=*} (${pod#*=})" \
        "both hosts must forward pod traffic and allow overlay traffic in both directions (UDP 8472 for flannel and Cilium, 4789 for others)"
    wait_until "$1" "large packets from the pod ${pod#*=} on ${pod%%=*}" large_packets "${pod#*=}" ||
      fail "small packets from a pod reach ${pod%%=*}, but large ones are lost" \
        "allow full-size packets between the two hosts (ping -M do -s 1472 HOST), or set mtu under clusterNetwork.cni"
  done
  wait_until "$1" "a response from DNS at $DNS_ADDRESS" records "$DNS_ADDRESS" "$DNS_NAME" ||
    unreached "a pod gets no response from DNS at $DNS_ADDRESS" \
      "check that CoreDNS has ready pods behind its Service: kubectl -n kube-system get deployments,pods,endpointslices -l k8s-app=kube-dns"
  wait_until "$1" "an address for $DNS_NAME" answers "$DNS_ADDRESS" "$DNS_NAME" ||
    fail "DNS at $DNS_ADDRESS returns no address for $DNS_NAME$(complaint coredns)" \
      "check the kubernetes plugin in the Corefile: kubectl -n kube-system get configmap coredns -o yaml"
  server=$(awk '$1 == "nameserver" {print $2; exit}' "/proc/$process/root/etc/resolv.conf")
  if [[ $server == "$DNS_ADDRESS" ]]; then return 0; fi
  wait_until "$1" "a response from the pod's name server $server" answers "$server" "$DNS_NAME" ||
    fail "pods use the name server $server, which returns no address for $DNS_NAME" \
      "check that the node's DNS cache is running and not blocked by the host firewall, or fix the kubelet's clusterDNS; the cluster DNS is at $DNS_ADDRESS"
}
