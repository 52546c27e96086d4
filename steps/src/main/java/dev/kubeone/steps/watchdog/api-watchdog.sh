#!/usr/bin/env bash
# Purpose: runs as a service on a control plane. An API server that hangs or has lost its etcd member keeps its connections open,
#          so its clients never try another one. This script resets those connections.
# Inputs:  the arguments are the URLs of the other API servers
# Effect:  none while this host's API server works, however slowly, or while it starts or shuts down
set -uo pipefail
export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin

# Longer than an etcd election, and far below the 50 seconds after which a node without heartbeats is not ready.
patience=10

# Longer than a working kubelet needs to replace etcd, or to start it again after its first crash.
etcd_patience=16

# Clients can return until the other servers have taken this one out of the kubernetes Service. Later resets are ever rarer.
insistence=30 longest_pause=300

# readyz <URL> <seconds>
readyz() { curl -ks --noproxy '*' --max-time "$2" "$1/readyz"; }

# own_state: an API server that is starting or shutting down is not ready either, but it finishes its requests. A failed etcd is
# reported within two seconds. A server that is only slow gets as long as kubeadm's own probes give it.
own_state() {
  local response code=0
  response=$(readyz https://127.0.0.1:6443 15) || code=$?
  if [[ $response == ok ]]; then
    echo ready
  elif ((code == 28)); then
    echo hung
  elif [[ $response == *'[-]etcd'* ]]; then
    echo without-etcd
  else
    echo unready
  fi
}

# other_is_ready <URL…>: one that is slow does not count, because it must not get more clients.
other_is_ready() {
  local url
  for url in "$@"; do
    if [[ $(readyz "$url" 3) == ok ]]; then return 0; fi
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

kill_components() { pkill -KILL -f "^([^ ]*/)?kube-($1) .*=/etc/kubernetes/"; }

# disconnect <reason>: a kernel without CONFIG_INET_DIAG_DESTROY ignores "ss --kill". Only the exit of the process closes its connections there. A
# process that has not been ready yet is spared, because it may only be slow to start.
disconnect() {
  local before reset
  before=$(clients)
  reset=$(clients --kill)
  if [[ -n $reset ]]; then
    echo "reset $(wc -l <<<"$reset") connections: $1, and another one is ready"
  elif [[ $was_ready == true && -n $before && -n $(comm -12 <(echo "$before") <(clients)) ]]; then
    echo "killing the API server and the controller manager: $1, and its connections cannot be reset"
    kill_components 'apiserver|controller-manager'
    was_ready=false
  fi
}

# etcd_is_due: whether the kubelet has to start etcd. A run that stops etcd removes its manifest or stops the kubelet.
etcd_is_due() { [[ -e /etc/kubernetes/manifests/etcd.yaml ]] && ! pgrep -x etcd >/dev/null && pgrep -x kubelet >/dev/null; }

# A kubelet that has just started queries its API server before it starts a static pod, and waits a minute for each response. It
# continues at once if the connection is refused. The server cannot serve anyone without etcd, and the kubelet starts it again.
release_kubelet() {
  if ! etcd_is_due; then
    etcd_since=''
  elif ((SECONDS - ${etcd_since:=$SECONDS} >= etcd_patience)); then
    echo "killing the API server: etcd has not been started for $((SECONDS - etcd_since)) s, and the kubelet may be waiting for that server"
    kill_components apiserver
    etcd_since='' was_ready=false
  fi
}

declare -A faults=([hung]='has not responded' [without-etcd]='has reported a failed etcd')
since='' next=0 etcd_since='' was_ready=false
while sleep 2; do
  asked=$SECONDS
  state=$(own_state)
  case $state in
    ready) was_ready=true etcd_since='' ;;
    unready) was_ready=false etcd_since='' ;;
    *) release_kubelet ;;
  esac
  if [[ -v faults[$state] ]] && other_is_ready "$@"; then
    age=$((SECONDS - ${since:=$asked}))
    if ((age >= patience && SECONDS >= next)); then
      disconnect "the API server ${faults[$state]} for $age s"
      next=$((SECONDS + (age - insistence < longest_pause ? age - insistence : longest_pause)))
    fi
  else
    since='' next=0
  fi
done
