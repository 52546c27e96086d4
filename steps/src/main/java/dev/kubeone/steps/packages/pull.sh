#!/usr/bin/env bash
# Purpose: functions that pull an image and report why a pull failed.
# Inputs:  none
# Effect:  an image in containerd

# pull <image> <log>
pull() {
  if grep -qs '^\[plugins\..*\.registry\.configs\.' /etc/containerd/config.toml; then
    pull_through_cri "$1"
  else
    timeout 540 ctr --namespace k8s.io images pull --hosts-dir /etc/containerd/certs.d "$1"
  fi >"$2" 2>&1
}

# pull_through_cri <image>: ctr ignores the credentials in config.toml, and not every host has crictl. The request is a gRPC frame
# with PullImageRequest{image: ImageSpec{image}}, whose lengths take two bytes each. Prints an error as ctr does.
pull_through_cri() {
  local size=${#1} frame said
  printf -v frame '\\x%02x' 0 0 0 $(((size + 6) >> 8)) $(((size + 6) & 255)) \
    10 $(((size + 3) & 127 | 128)) $(((size + 3) >> 7)) 10 $((size & 127 | 128)) $((size >> 7))
  said=$(printf '%b%s' "$frame" "$1" |
    curl -sS --noproxy '*' --max-time 540 --http2-prior-knowledge --unix-socket /run/containerd/containerd.sock -D - -o /dev/null \
      -H 'content-type: application/grpc' -H 'te: trailers' --data-binary @- http://localhost/runtime.v1.ImageService/PullImage 2>&1) || true
  if [[ $said == *'grpc-status: 0'* ]]; then return 0; fi
  sed -nE 's/\r$//; s/^(grpc-message|curl): /ctr: /p' <<<"$said"
  return 1
}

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
