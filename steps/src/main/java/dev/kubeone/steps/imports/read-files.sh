#!/usr/bin/env bash
# Purpose: print files that the control plane reads.
# Inputs:  PATHS   one per line
# Effect:  none; prints lines of KIND/PATH and base64 content. The kind is file, with the mode in a second line, or other.

while IFS= read -r path; do
  if [[ -f $path ]] && (($(stat -Lc %s "$path") <= 96000)); then
    echo "file$path $(base64 -w 0 "$path")"
    echo "mode$path $(stat -Lc %03a "$path" | tail -c 4 | base64)"
  elif [[ -e $path && ! -d $path ]]; then
    echo "other$path $(stat -Lc %F "$path" | base64)"
  fi
done <<<"$PATHS"
