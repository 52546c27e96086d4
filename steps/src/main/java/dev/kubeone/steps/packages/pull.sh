#!/usr/bin/env bash
# Purpose: functions that pull an image and report why a pull failed.
# Inputs:  none
# Effect:  an image in containerd

# pull <image> <log>
pull() { timeout 540 ctr --namespace k8s.io images pull --hosts-dir /etc/containerd/certs.d "$1" >"$2" 2>&1; }

# not_pulled <image> <log> <next action>: fails the step with containerd's error
not_pulled() {
  local why next=$3
  tail -3 "$2" >&2
  why=$(sed -n 's/^ctr: //p' "$2" | tail -1)
  if [[ $why == *'no space left on device'* ]]; then
    next="free space or inodes on the disk of /var/lib/containerd (df -h, df -i), then retry"
  fi
  fail "could not pull image $1: ${why:-timed out after 9 minutes}" "$next"
}

# require_image <image>: pulls it unless the host has it
require_image() {
  local log=$KUBEONE_STATE/pull.log
  if [[ -n $(ctr --namespace k8s.io images list -q "name==\"$1\"") ]]; then return 0; fi
  pull "$1" "$log" || not_pulled "$1" "$log" "check the registry, the mirror or the proxy in the manifest, then retry"
  rm -f "$log"
}
