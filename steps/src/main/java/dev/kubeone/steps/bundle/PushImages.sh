#!/usr/bin/env bash
# Purpose: import the images whose blobs have been received, or that containerd already has.
# Inputs:  IMAGES        their names, separated by spaces
#          INDEX         their OCI index
#          ARCHITECTURE  the host's
# Effect:  the images are in containerd, unpacked and pinned; the received blobs are deleted
# shellcheck disable=SC2154 # of stock.sh

open_stock
printf '%s' "$INDEX" >"$stock/incoming/index.json"
printf '%s' '{"imageLayoutVersion":"1.0.0"}' >"$stock/incoming/oci-layout"

# containerd 2 would use its transfer service, which adds a second name to each image.
local=()
if [[ $(ctr images import --help) == *--local* ]]; then local=(--local); fi
# Without --platform, it would also demand the 32-bit variants that an index lists.
if ! said=$(tar -C "$stock/incoming" -cf - oci-layout index.json blobs | limit=3600 images import "${local[@]}" --platform "linux/$ARCHITECTURE" - 2>&1); then
  # A power failure may have damaged a blob since it was verified.
  for blob in "$incoming"/*; do
    if [[ -e $blob && $(sha256sum <"$blob") != "${blob##*/} "* ]]; then rm "$blob"; fi
  done
  fail "containerd could not import the images: ${said##*$'\n'}" "check containerd and the free space in /var/lib/containerd, then retry"
fi
count=0
for image in $IMAGES; do
  images label "$image" "$pinned_label=pinned" "$pushed_label=true" >/dev/null
  count=$((count + 1))
done
rm -rf "$stock/incoming" "$partial"
changed "$count images imported"
