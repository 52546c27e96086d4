#!/usr/bin/env bash
# Purpose: functions that try the network from inside a pod of this node, with programs of the host.
# Inputs:  POD_UID      the pod's uid; its network namespace is entered from the host
#          API_ADDRESS  cluster address of the service "kubernetes"
#          DNS_ADDRESS  cluster address of DNS
#          DNS_NAME     name to ask for
#          DNS_ELSEWHERE  "node=address" of pods of DNS on other nodes, separated by spaces
# Effect:  none

in_pod() { nsenter --net="/proc/$process/ns/net" "$@"; }
in_url() { if [[ $1 == *:* ]]; then echo "[$1]"; else echo "$1"; fi; }

reaches_api() {
  [[ $(in_pod curl -ks --noproxy '*' --max-time 3 -o /dev/null -w '%{http_code}' "https://$(in_url "$API_ADDRESS")/readyz") =~ ^(200|401|403)$ ]]
}

# records <server> <name>: prints how many addresses the server knows; fails without an answer. Over UDP, as programs ask, and by
# hand (RFC 1035, 4.1): hosts need no DNS tools. dd makes one datagram of it.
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

# large_packets <pod of DNS>: its metrics are many packets of the full size, and so is the question. A refusal is an answer.
large_packets() {
  local code=0
  in_pod curl -s --noproxy '*' --max-time 5 -H "X-Padding: $(printf '%04000d' 0)" -o /dev/null "http://$(in_url "$1"):9153/metrics" || code=$?
  ((code != 28))
}

# complaint <container>: the last error in the log of such a container of kube-system on this node, behind a semicolon
complaint() {
  local said
  said=$(tail -qn 20 /var/log/pods/kube-system_*/"$1"/*.log 2>/dev/null | grep -i failed | sort |
    sed -nE 's/.* (E[0-9]{4} [^]]*|\[ERROR)\] //p' | tail -1 || true)
  echo "${said:+; $1 says: ${said:0:300}}"
}

# not_forwarded: what on this host keeps it from passing on the packets of pods, as far as its settings tell
not_forwarded() {
  local name
  for name in net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables; do
    if [[ $(sysctl -n "$name") != 1 ]]; then echo "$name is off"; fi
  done
  forwarding_rules
}

# unreached <why> <what next>: fails, with a cause on this host where there is one
unreached() {
  local cause
  cause=$(not_forwarded 2>/dev/null | sed 1q || true)
  if [[ -n $cause ]]; then fail "$1: $cause" "let the host forward packets from and to the pod network; should it still fail: $2"; fi
  fail "$1" "$2"
}

# enter_pod: finds the process whose network namespace in_pod uses
enter_pod() {
  # Processes end while they are looked through; that is no failure.
  process=$({ grep -lE "$POD_UID|${POD_UID//-/_}" /proc/[0-9]*/cgroup 2>/dev/null || true; } | sed -n '1s|^/proc/\([0-9]*\)/.*|\1|p')
  if [[ -z $process ]]; then fail "a pod that is called Running has no process" "look at the kubelet's log: journalctl -u kubelet"; fi
}

# check_pod_network <seconds that each part may take>: fails with the first thing that the pod cannot do
check_pod_network() {
  local pod server
  enter_pod
  wait_until "$1" "the service address $API_ADDRESS" reaches_api ||
    unreached "a pod does not reach the service address $API_ADDRESS$(complaint kube-proxy)" \
      "look at kube-proxy and the pod network (CNI) on the node, at firewalls, and at NetworkPolicies of kube-system"
  for pod in ${DNS_ELSEWHERE:-}; do
    wait_until "$1" "an answer of the pod ${pod#*=} on ${pod%%=*}" records "${pod#*=}" "$DNS_NAME" ||
      unreached "a pod gets no answer from a pod on ${pod%%=*} (${pod#*=})" \
        "both hosts must forward packets of pods, and let the pod network's own through, both ways: UDP 8472 with flannel and Cilium, 4789 with others"
    wait_until "$1" "large packets of the pod ${pod#*=} on ${pod%%=*}" large_packets "${pod#*=}" ||
      fail "small packets of a pod reach ${pod%%=*}, and large ones are lost" \
        "let packets of the full size through between the two hosts (ping -M do -s 1472 HOST), or set mtu under clusterNetwork.cni"
  done
  wait_until "$1" "an answer of DNS at $DNS_ADDRESS" records "$DNS_ADDRESS" "$DNS_NAME" ||
    unreached "a pod gets no answer from DNS at $DNS_ADDRESS" \
      "see that CoreDNS has ready pods behind its Service: kubectl -n kube-system get deployments,pods,endpointslices -l k8s-app=kube-dns"
  wait_until "$1" "an address for $DNS_NAME" answers "$DNS_ADDRESS" "$DNS_NAME" ||
    fail "DNS at $DNS_ADDRESS knows no address for $DNS_NAME$(complaint coredns)" \
      "look at the plugin kubernetes in the Corefile: kubectl -n kube-system get configmap coredns -o yaml"
  server=$(awk '$1 == "nameserver" {print $2; exit}' "/proc/$process/root/etc/resolv.conf")
  if [[ $server == "$DNS_ADDRESS" ]]; then return 0; fi
  wait_until "$1" "an answer of the pod's name server $server" answers "$server" "$DNS_NAME" ||
    fail "pods ask the name server $server, which gives no address for $DNS_NAME" \
      "see that the node's DNS cache runs and that no firewall of the host keeps pods from it, or correct clusterDNS of the kubelet: the cluster's DNS is at $DNS_ADDRESS"
}
