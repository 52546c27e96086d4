#!/usr/bin/env bash
# Purpose: a function that prunes the copies of etcd's data that restores, recoveries and repairs have kept.
# Inputs:  none
# Effect:  none by itself

# prune_kept <directory>: deletes partial copies, and all complete ones but the newest two. Ours are named by their time alone.
# The keys and logs next to a copy stay.
prune_kept() {
  local copy newer=0
  while read -r copy; do
    if [[ -e $copy/.kubeone-part ]]; then
      rm -rf "$copy/.kubeone-part"
      changed "partial copy in $copy deleted"
    fi
    if [[ -d $copy/member ]] && ((++newer > 2)); then
      mv -T "$copy/member" "$copy/.kubeone-part"
      rm -rf "$copy/.kubeone-part"
      changed "$copy/member deleted"
    fi
    rmdir --ignore-fail-on-non-empty "$copy"
  done < <(find "$1/" -mindepth 1 -maxdepth 1 -type d -regextype posix-extended -regex '.*/[0-9]{8}T[0-9]{6}(\.[0-9]{3})?Z' | sort -r)
}
