#!/usr/bin/env bash
# Purpose: functions that stop the processes of pods on this host, so that the kubelet starts them again.
# Inputs:  none
# Effect:  none by itself

# skip_back_off <command…>: call it after stopping a container, with a command that succeeds once it runs again. The kubelet doubles
# its delay with every restart of a container, from 10 seconds to 5 minutes, until it is restarted itself.
skip_back_off() {
  if wait_until 15 "the kubelet to restart the container" "$@"; then return; fi
  unit_does restart kubelet
  changed "kubelet restarted"
}

# processes_of <control plane component>: the pattern excludes workloads that run the same binary.
processes_of() { pgrep -f "^([^ ]*/)?$1 .*=/etc/kubernetes/"; }

all_run() {
  local name
  for name in "$@"; do processes_of "$name" || return 1; done
}

all_exited() {
  local pid
  for pid in "$@"; do
    if kill -0 "$pid" 2>/dev/null; then return 1; fi
  done
}

# stop_processes <component…>: they get the grace period of a static pod, in which an API server finishes its requests.
stop_processes() {
  local name pids=()
  for name in "$@"; do mapfile -t -O "${#pids[@]}" pids < <(processes_of "$name" || true); done
  if ((${#pids[@]})); then
    kill "${pids[@]}" 2>/dev/null || true
    interval=0.05 wait_until 30 "$* to exit" all_exited "${pids[@]}" || kill -9 "${pids[@]}" 2>/dev/null || true
  fi
}

# respawn <component…>: makes the kubelet start them again, with the current files.
respawn() {
  stop_processes "$@"
  skip_back_off all_run "$@"
}
