#!/usr/bin/env bash
# Purpose: pull the images of a version on the upgrade path.
# Inputs:  IMAGES   one per line
# Effect:  the images are in containerd; existing ones are not pulled again

log=$(mktemp)
trap 'rm -f "$log"' EXIT
present=$(ctr --namespace k8s.io images list -q)
while read -r image; do
  if grep -qxF "$image" <<<"$present"; then continue; fi
  pull "$image" "$log" ||
    not_pulled "$image" "$log" "set a different version in versions.kubernetes or upgrade.through, or check the registry, the mirror or the proxy in the manifest"
  changed "$image"
done <<<"$IMAGES"
