#!/usr/bin/env bash
# Purpose: runs as a service on a control plane. An API server that hangs or has lost its etcd member keeps its connections open,
#          so its clients never try another one. This script resets those connections.
# Inputs:  the arguments are the URLs of the other API servers
# Effect:  none while this host's API server works, starts or shuts down, or while no other one is ready
set -uo pipefail
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin

# Longer than an etcd election, and far below the 50 seconds after which a node without heartbeats is not ready.
patience=10

readyz() { curl -ks --noproxy '*' --max-time 3 "$1/readyz"; }

# own_state: an API server that is starting or shutting down is not ready either, but it finishes its requests.
own_state() {
  local response code=0
  response=$(readyz https://127.0.0.1:6443) || code=$?
  if [[ $response == ok ]]; then
    echo ready
  elif ((code == 28)) || [[ $response == *'[-]etcd'* ]]; then
    echo stuck
  else
    echo unready
  fi
}

other_is_ready() {
  local url
  for url in "$@"; do
    if [[ $(readyz "$url") == ok ]]; then return 0; fi
  done
  return 1
}

# clients [option of ss]: prints the address and port of each client that can use another API server. The components on this host
# cannot, and a controller manager that lost its watches but not its lease would mark all nodes not ready.
clients() {
  local own
  own=$(ss -Htnp state established dport = :6443 | awk '/"(kubelet|kube-controller|kube-scheduler)"/ {print "and not dst", $3}')
  ss -Htn "$@" state established "sport = :6443 and not dst 127.0.0.0/8 and not dst [::1] ${own//$'\n'/ }" | awk '{print $4}' | sort
}

# A kernel without CONFIG_INET_DIAG_DESTROY ignores "ss --kill". Only the exit of the process closes its connections there. A
# process that has not been ready yet is spared, because it may only be slow to start.
disconnect() {
  local before reset
  before=$(clients)
  reset=$(clients --kill)
  if [[ -n $reset ]]; then
    if [[ $logged != "$since" ]]; then
      echo "the API server has not served requests for $((SECONDS - since)) s, and another one is ready; resetting its connections until it recovers"
    fi
    logged=$since
  elif [[ $was_ready == true && -n $before && -n $(comm -12 <(echo "$before") <(clients)) ]]; then
    echo "killing the API server and the controller manager: the API server does not serve requests, and its connections cannot be reset"
    pkill -KILL -f '^([^ ]*/)?kube-(apiserver|controller-manager) .*=/etc/kubernetes/'
    was_ready=false
  fi
}

since='' logged='' was_ready=false
while sleep 2; do
  state=$(own_state)
  case $state in
    ready) was_ready=true ;;
    unready) was_ready=false ;;
  esac
  if [[ $state == stuck ]] && other_is_ready "$@"; then
    since=${since:-$SECONDS}
    if ((SECONDS - since >= patience)); then disconnect; fi
  else
    since=''
  fi
done
