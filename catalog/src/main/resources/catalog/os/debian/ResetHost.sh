#!/usr/bin/env bash
# Purpose: define how a reset removes packages in this OS family.
# Inputs:  none
# Effect:  none by itself

# remove_packages <package…>
remove_packages() {
  local package path flags=/etc/default/kubelet kept=
  local -a installed=()
  if [[ -n $(remembered unheld) ]]; then unhold containerd.io; fi
  for package in "$@"; do
    if dpkg-query -W "$package" >/dev/null 2>&1; then installed+=("$package"); fi
  done
  if ((${#installed[@]})); then
    unhold "${installed[@]}"
    # Purging the kubelet package deletes its flags file, even if the file existed before the package.
    if grep -qsE '^ *KUBELET_EXTRA_ARGS=["'\'']?[^"'\'' ]' "$flags"; then
      kept=$(mktemp -p "${flags%/*}")
      cp -p "$flags" "$kept"
    fi
    apt_get -y purge "${installed[@]}"
    if [[ -n $kept ]]; then mv -f "$kept" "$flags"; fi
    changed "${installed[*]} removed"
  fi
  for path in /etc/apt/keyrings/kubeone-*.gpg /var/lib/apt/lists/*_kubeone_*; do
    remove_file "$path" || true
  done
}
