#!/usr/bin/env bash
# Purpose: functions for the files that kubeadm and the packages create with wider access than the CIS benchmark allows.
# Inputs:  none
# Effect:  none by itself

# loose_modes: prints the current mode, the required mode and the path of each one that other users can access.
loose_modes() {
  local path mode wanted paths=()
  for path in /var/lib/kubelet/config.yaml /{etc,lib}/systemd/system/kubelet.service \
    /{etc,usr/lib}/systemd/system/kubelet.service.d/10-kubeadm.conf /var/lib/etcd; do
    if [[ -w $path ]]; then paths+=("$path"); fi
  done
  if ((${#paths[@]} == 0)); then return; fi
  stat -Lc '%a %n' "${paths[@]}" | while read -r mode path; do
    if [[ -d $path ]]; then wanted=700; else wanted=600; fi
    if ((8#$mode & 8#777 & ~8#$wanted)); then echo "$mode $wanted $path"; fi
  done
}

# restrict_modes: also updates the record of kubelet/record.sh, so that the change is not reported as drift.
# shellcheck disable=SC2154 # record.sh sets record
restrict_modes() {
  local wanted path
  while read -r _ wanted path; do
    if [[ -f $record/files$path ]]; then
      chmod "$wanted" "$record/files$path"
      sed -i "s|^[0-7]* $path\$|$wanted $path|" "$record/modes"
    fi
    chmod "$wanted" "$path"
    changed "mode of $path $wanted"
  done < <(loose_modes)
}
