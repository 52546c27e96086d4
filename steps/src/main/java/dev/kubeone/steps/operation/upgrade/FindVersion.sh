#!/usr/bin/env bash
# Purpose: fetch the images of a version that an upgrade will come to.
# Inputs:  IMAGES   one a line
# Effect:  images in containerd; those that are there are left alone

log=$(mktemp)
trap 'rm -f "$log"' EXIT
present=$(ctr --namespace k8s.io images list -q)
while read -r image; do
  if grep -qxF "$image" <<<"$present"; then continue; fi
  pull "$image" "$log" ||
    not_pulled "$image" "$log" "set a different version in versions.kubernetes or upgrade.through, or check the registry, the mirror or the proxy in the manifest"
  changed "$image"
done <<<"$IMAGES"
