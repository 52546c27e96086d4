#!/usr/bin/env bash
# Purpose: remove the files that a run wrote and that the manifest does not list.
# Inputs:  OBSOLETE_FILES   their paths, separated by spaces
# Effect:  each file is removed, or replaced by the one that the host had before. Restarts containerd or the kubelet if it read one.

read -ra paths <<<"$OBSOLETE_FILES"
for path in "${paths[@]}"; do
  if [[ -z $(listed_id "$path") ]]; then continue; fi
  for reader in $(service_of "$path"); do keep_file "$reader" "$path"; done
  if [[ -e $KUBEONE_STATE/aside$path ]]; then
    place_file "$KUBEONE_STATE/aside$path" "$path"
    changed "$path restored"
  else
    remove_file "$path" || true
  fi
done

restart_readers

for path in "${paths[@]}"; do
  list_file "$path"
  if [[ -e $KUBEONE_STATE/aside$path ]]; then
    forget file "$path"
    rm -f -- "$KUBEONE_STATE/aside$path"
  fi
done
