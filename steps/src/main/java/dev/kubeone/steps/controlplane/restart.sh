#!/usr/bin/env bash
# Purpose: a function that restarts control plane components on this host together.
# Inputs:  none
# Effect:  none by itself

all_exited() {
  local pid
  for pid in "$@"; do
    if kill -0 "$pid" 2>/dev/null; then return 1; fi
  done
}

# stop_processes <component…>
stop_processes() {
  local name pids=()
  for name in "$@"; do mapfile -t -O "${#pids[@]}" pids < <(pgrep -f "^$name .*=/etc/kubernetes/" || true); done
  if ((${#pids[@]})); then
    kill "${pids[@]}" 2>/dev/null || true
    wait_until 30 "$* to exit" all_exited "${pids[@]}" || kill -9 "${pids[@]}" 2>/dev/null || true
  fi
}

# restart_components <component…>: also restarts the kubelet, because a running kubelet doubles its delay with every restart of
# a container. The API server reports that it is not ready and finishes its requests first.
restart_components() {
  local name
  trap 'systemctl start kubelet' EXIT
  systemctl stop kubelet
  if [[ " $* " == *" etcd "* ]]; then
    stop_processes kube-apiserver
    hand_over_leadership
  fi
  stop_processes "$@"
  unit_does start kubelet
  trap - EXIT
  for name in "$@"; do
    wait_until 180 "$name to be healthy" healthy "$name" ||
      fail "$name is not healthy after its restart: $(last_error "$name")" "check its logs in /var/log/pods on the host, then retry"
  done
}
