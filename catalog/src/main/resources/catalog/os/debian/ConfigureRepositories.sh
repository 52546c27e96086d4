#!/usr/bin/env bash
# Purpose: configure the apt repositories for Kubernetes and containerd.
# Inputs:  KUBERNETES_REPOSITORY   flat repository of the minor release, "" if binaries are used
#          CONTAINERD_REPOSITORY   base of the vendor's repositories
#          OS_ID                   of the host
#          KUBERNETES_LIST, CONTAINERD_LIST   contents of the source lists; "" if the host already has the source
#          PRESENT_LISTS           files that contain pre-existing sources, separated by spaces
#          RETIRED_LISTS           optional: pre-existing files to move aside, one per line
# Effect:  managed keyrings and source lists, unless the host has the sources; package lists refreshed if anything changed

# list <name> <content> <signing key URL>: writes a managed source list and fetches its key whenever the list changes. apt
# rejects all sources if two have the same URL with different keys, so the managed list is removed if the host has its own.
list() {
  local path=/etc/apt/sources.list.d/kubeone-$1.list key=/etc/apt/keyrings/kubeone-$1.gpg armored
  if [[ -z $2 ]]; then
    if remove_file "$path"; then refresh=true; fi
    rm -f "$key"
    return 0
  fi
  if [[ -s $key ]] && printf '%s' "$2" | cmp -s - "$path"; then return 0; fi
  armored=$(signing_key "$3")
  write_keyring "$key" "$armored"
  write_file "$path" 0644 "$2" || true
  refresh=true
}

# Do this first, because apt fails if a managed list conflicts with a pre-existing one.
if [[ -z $KUBERNETES_LIST ]]; then remove_file /etc/apt/sources.list.d/kubeone-kubernetes.list || true; fi
if [[ -z $CONTAINERD_LIST ]]; then remove_file /etc/apt/sources.list.d/kubeone-containerd.list || true; fi
supersede /etc/apt/sources.list.d/{kubernetes,docker}.list /etc/apt/keyrings/{kubernetes-apt-keyring,docker}.gpg
while IFS= read -r retired; do move_aside "$retired"; done <<<"${RETIRED_LISTS:-}"
# Plans of older versions have no InstallPrograms step, and ca-certificates is only recommended by curl.
if ! hash curl gpg update-ca-certificates 2>/dev/null; then
  install_packages curl gnupg ca-certificates
  changed "curl, gnupg and ca-certificates installed"
fi

refresh=false
list kubernetes "$KUBERNETES_LIST" "$KUBERNETES_REPOSITORY/Release.key"
list containerd "$CONTAINERD_LIST" "$CONTAINERD_REPOSITORY/$OS_ID/gpg"
# The marker file detects an attempt that was interrupted between writing the lists and refreshing them.
if [[ $refresh == true || -n ${PRESENT_LISTS:-} || -e $KUBEONE_STATE/refresh-packages ]]; then
  touch "$KUBEONE_STATE/refresh-packages"
  # shellcheck disable=SC2086 # one word per file
  refresh_packages /etc/apt/sources.list.d/kubeone-*.list ${PRESENT_LISTS:-}
  rm -f "$KUBEONE_STATE/refresh-packages"
  changed "package lists refreshed"
fi
