#!/usr/bin/env bash
# Purpose: write the files of the manifest.
# Inputs:  CUSTOM_FILE_<n>            content of the n-th file
#          CUSTOM_FILE_<n>__PATH, CUSTOM_FILE_<n>__ID   its path, and its ID, which ends with the mode
#          CUSTOM_FILE_<n>__READERS   the control plane components that a later step restarts for it
#          secret: CUSTOM_FILE_<n>__SECRET   optional content instead, from the reference CUSTOM_FILE_<n>__REFERENCE
# Effect:  writes and lists the files, and backs up pre-existing ones. Restarts containerd or the kubelet if it reads one.

install -d -m 700 "$KUBEONE_STATE"
fresh=$(mktemp -p /run)
trap 'rm -f "$fresh"' EXIT

n=0
while content=CUSTOM_FILE_$n path=CUSTOM_FILE_${n}__PATH && [[ -n ${!path:-} ]]; do
  id=${content}__ID readers=${content}__READERS secret=${content}__SECRET reference=${content}__REFERENCE
  path=${!path} id=${!id} content=${!content}
  n=$((n + 1))
  if [[ -d $path ]]; then fail --decision "$path is a directory" "fix its path under files in the manifest, or remove the directory"; fi

  if [[ -v $secret ]]; then content=${!secret}; fi
  # The worker strips a file that it reads, but formats such as PEM need the final line break.
  if [[ ${!reference:-} == file:* && $content == *$'\n'* ]]; then content+=$'\n'; fi
  chmod 600 "$fresh"
  printf '%s' "$content" >"$fresh"
  chmod "${id##*:}" "$fresh"

  if [[ -f $path && -z $(listed_id "$path") ]] && ! grep -qxF -- "$path" <<<"$(remembered file)"; then
    install -d -m 700 "$KUBEONE_STATE/aside${path%/*}"
    cp -p -- "$path" "$KUBEONE_STATE/aside$path"
    remember file "$path"
  fi
  if ! cmp -s "$fresh" "$path"; then
    for reader in $(service_of "$path"); do keep_file "$reader" "$path"; done
    # A component restarts only for a new version, not for a repaired one.
    if [[ -e /etc/kubernetes/kubelet.conf && $(listed_id "$path") != "$id" ]]; then
      for reader in ${!readers}; do keep_file "$reader" "$path"; done
    fi
    place_file "$fresh" "$path"
  fi
  chmod "${id##*:}" "$path"
  list_file "$path" "$id"
  changed "$path"
done

restart_readers
