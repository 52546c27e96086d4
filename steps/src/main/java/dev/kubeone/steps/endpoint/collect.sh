#!/usr/bin/env bash
# Purpose: probes the API endpoint from a host that is not a node, and the host's own API server.
# Inputs:  ENDPOINT   name or address of the API endpoint
#          SERVER     its URL
#          WANTED     the Kubernetes version, without a leading v
# Effect:  none

# ask_endpoint: a load balancer may refuse connections until it has a backend. A guard interprets the result.
ask_endpoint() {
  # shellcheck disable=SC2153 # an input
  local host=${SERVER#https://} said
  local port=${host##*:}
  host=${host%:*}
  # shellcheck disable=SC2016 # for the other shell
  if ! said=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2"' _ "${host//[\[\]]/}" "$port" 2>&1); then
    said=${said##*: }
    fact refused "$SERVER" "${said:-no response}"
  elif said=$(curl -ksS --noproxy '*' --max-time 5 "$SERVER/version" 2>&1); then
    if [[ $said =~ \"(gitVersion|kind)\":\ *\"(v|Status\") ]]; then fact apiResponds; else fact otherServer "$SERVER" "terminates TLS"; fi
  elif [[ $said == *'wrong version number'* ]]; then
    fact otherServer "$SERVER" "does not speak TLS"
  fi
}

if [[ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]]; then
  code=0
  response=$(curl -ksS --noproxy '*' --max-time 5 https://127.0.0.1:6443/readyz 2>&1) || code=$?
  if [[ $response == ok ]]; then say cluster.apiHealthy true; fi
  if ((code == 28)); then unknown "the API server" "$(curl_reason "$response")"; fi
fi
if ! is_node; then ask_endpoint; fi
if ! is_node || ! kubelet_is "$WANTED"; then
  # One empty line if the name does not resolve.
  addresses=$(getent ahosts "$ENDPOINT" | awk '{print $1}' | sort -u || true)
  while read -r address; do fact addresses "$address"; done <<<"$addresses"
fi
