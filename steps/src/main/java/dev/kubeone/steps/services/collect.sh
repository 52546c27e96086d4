#!/usr/bin/env bash
# Purpose: probes the API's and DNS's Service addresses from a node. kubeadm gives them the first and the tenth address.
# Inputs:  SERVICES   the Service subnets, separated by spaces
#          IPVS       true if the manifest selects that mode of kube-proxy
# Effect:  none

# connects <address> [options of curl…]: whether the TCP handshake completes. It does for a server that hangs.
connects() { [[ $(curl -s --noproxy '*' --max-time 0.5 -o /dev/null -w '%{time_connect}' "${@:2}" "http://$1:443" || true) == *[1-9]* ]]; }

# api_service <address>: any response counts. A cause is reported only with evidence for it.
api_service() {
  local url=https://$1 pods reason code=0
  pods=$(bridge)
  pods=${pods%/*}
  reason=$(ask_api "$url/livez" ${pods:+--interface "$pods"}) || code=$?
  if ((code == 0)); then return 0; fi
  if ((code != 7 && code != 28)) || connects "$1" ${pods:+--interface "$pods"}; then
    unknown Services "$url: $reason"
  elif service_rules_missing "$1"; then
    fact rulesMissing "$url" "$reason"
  elif [[ -n $pods ]] && ask_api "$url/livez" >/dev/null; then
    if ! reason=$(ask_api "$url/livez" --interface "$pods"); then fact refusedToPods "$url" "$reason"; fi
  elif no_process 'kube-proxy|cilium-agent'; then
    fact noProxy "$url" "$reason"
    retry
  else
    unknown Services "$url: $reason"
  fi
  return 1
}

# times_out <url…>: each request has its own connection, which kube-proxy routes to any of the pods. A refusal is a response.
times_out() {
  local code=0 url to=()
  for url in "$@"; do to+=(-o /dev/null "$url"); done
  curl -s --noproxy '*' --max-time 3 --fail-early -H 'Connection: close' "${to[@]}" || code=$?
  ((code == 28))
}

if [[ $IPVS == true && ! -e /proc/net/ip_vs ]] && ! modprobe -nq ip_vs 2>/dev/null; then fact lacksIpvs; fi
if ! is_node; then
  for network in $SERVICES; do
    if has ip && ! ip route get "${network%/*}" >/dev/null 2>&1; then fact unrouted "$network"; fi
  done
  exit 0
fi
if process=$(pgrep -xo kube-proxy) && mode=$(proxy_mode "$process"); then fact proxyMode "$mode"; fi
api=$(service_address "${SERVICES%% *}" 1)
dns=$(service_address "${SERVICES%% *}" 10):9153
# CoreDNS's metrics are many full-size packets, also from pods on other nodes.
if [[ -n $api ]] && api_service "$api" && times_out "http://$dns/metrics?n="{1,2,3} && times_out "http://$dns/metrics?n="{1,2,3,4,5,6}; then
  fact dnsPacketsLost "$dns"
fi
