#!/usr/bin/env bash
# Purpose: a function that moves pre-existing files out of the way.
# Inputs:  none
# Effect:  none by itself

# move_aside <path>: moves a pre-existing file to where a reset restores it from
move_aside() {
  if [[ ! -e $1 && ! -L $1 ]]; then return 0; fi
  install -d -m 700 "$KUBEONE_STATE/aside${1%/*}" || exit 1
  remember file "$1"
  # Otherwise the file would count as missing, and be restored.
  rm -f "$KUBEONE_STATE/record/files$1" || exit 1
  mv -f "$1" "$KUBEONE_STATE/aside$1" || exit 1
  changed "$1 moved aside"
}
