#!/usr/bin/env bash
# Purpose: functions for the patches and variables that kubeadm applies whenever it generates a pod.
# Inputs:  KUBEADM_PATCH_<n>, KUBEADM_PATCH_<n>__NAME   content and file name of each patch
# Effect:  none by itself

patches=$KUBEONE_STATE/patches

# without_proxy: call it before kubeadm generates a pod, into which it would copy these variables with their passwords.
without_proxy() {
  local name
  for name in $(compgen -e); do
    if [[ ${name,,} == *_proxy ]]; then unset "$name"; fi
  done
}

# write_patches: call it before kubeadm generates a static pod. Running pods do not depend on the directory.
write_patches() {
  local n=0 content name
  without_proxy
  rm -rf "$patches"
  install -d -m 700 "$patches"
  while content=KUBEADM_PATCH_$n name=KUBEADM_PATCH_${n}__NAME && [[ -n ${!name:-} ]]; do
    printf '%s\n' "${!content}" >"$patches/${!name}"
    n=$((n + 1))
  done
}

# try_patches <content of a kubeadm configuration> <phase of kubeadm init…>: fails before any pod changes. Needs kubeadm/render.sh.
try_patches() {
  local said code=0
  if [[ -z $(ls -A "$patches") ]]; then return 0; fi
  install -d -m 700 "$patches.tried"
  printf '%s' "$1" >"$patches.tried/kubeadm.conf"
  said=$(render_phase "$patches.tried/kubeadm.conf" "$patches.tried" "${@:2}" 2>&1) || code=$?
  rm -rf "$patches.tried"
  if ((code != 0)); then
    fail --decision "kubeadm rejects the settings of ${*:2}: $(grep -E '^error' <<<"$said" | tail -1)" \
      "fix controlPlaneComponents in the manifest, cancel this run, then run kubeone-client apply"
  fi
}

# disinherit <component…>: their settings now come from the manifest. See adoption/InheritSettings.sh.
disinherit() {
  local component
  if [[ ! -e $KUBEONE_STATE/inherited ]]; then return 0; fi
  for component in "$@"; do sed -i -E "/^(flag|mount|env|patch|container|config) $component /d" "$KUBEONE_STATE/inherited"; done
}
