#!/usr/bin/env bash
# Purpose: store and verify the blobs that arrive on standard input.
# Inputs:  BLOBS   "DIGEST SIZE OFFSET" for each, in order; the input has the bytes from OFFSET on
# Effect:  complete blobs are in the directory for incoming ones, and an incomplete one is kept for the next attempt
# shellcheck disable=SC2154 # of stock.sh

open_stock
while read -ru 3 digest size offset; do
  file=$partial/$digest
  # An abandoned attempt may still be writing. It writes the same bytes to the same positions.
  said=$(dd of="$file" bs=1M iflag=fullblock,count_bytes count=$((size - offset)) oflag=seek_bytes seek="$offset" conv=notrunc status=none 2>&1) ||
    fail "could not write to $partial: ${said##*: }" "free disk space on the host, then retry"
  if (($(stat -c %s "$file") < size)); then fail "the transfer was interrupted" "retry to resume it"; fi
  if [[ $(sha256sum <"$file") != "$digest "* ]]; then
    rm -f "$file"
    fail "the bytes received do not match the digest sha256:$digest" "retry; if this persists, check the bundle with kubeone-client bundle list"
  fi
  mv -f "$file" "$incoming/$digest"
done 3<<<"$BLOBS"
