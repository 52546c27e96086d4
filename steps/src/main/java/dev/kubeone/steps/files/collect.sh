#!/usr/bin/env bash
# Purpose: compares the files that runs have written with their list. A digest of a file's content never leaves the host.
# Inputs:  CUSTOM_FILES   the paths in the manifest, separated by spaces
# Effect:  none

read -ra paths <<<"$CUSTOM_FILES"
for path in ${paths[@]+"${paths[@]}"}; do
  if [[ -e $path ]]; then fact present "$path"; fi
done

if [[ ! -s /var/lib/kubeone/files ]]; then exit 0; fi
while read -r path id digest; do
  if [[ ! -f $path || $(sha256sum <"$path") != "$digest "* || $(stat -Lc %03a "$path") != "${id##*:}" ]]; then id=''; fi
  fact written "$path" "$id"
done </var/lib/kubeone/files
