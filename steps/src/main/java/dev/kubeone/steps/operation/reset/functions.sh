#!/usr/bin/env bash
# Purpose: functions for the parts of ResetHost.
# Inputs:  none
# Effect:  none by itself

# has <program>
has() { command -v "$1" >/dev/null; }

# holds <directory>: whether it is not empty
holds() { [[ -d $1 && -n $(find "$1/" -mindepth 1 -print -quit) ]]; }

# empty <directory>: keeps unmanaged files, which a disk or directory assigned to containerd or the kubelet may contain
empty() {
  local entry stay=() gone=false
  while IFS= read -r -d '' entry; do
    case $entry in
      /var/lib/containerd/io.containerd.* | /var/lib/containerd/tmpmounts) ;;
      /var/lib/kubelet/pods | /var/lib/kubelet/pods-api | /var/lib/kubelet/plugins* | /var/lib/kubelet/pod-resources | /var/lib/kubelet/device-plugins) ;;
      /var/lib/kubelet/checkpoints | /var/lib/kubelet/image_manager | /var/lib/kubelet/pki | /var/lib/kubelet/seccomp) ;;
      /var/lib/kubelet/*_state | /var/lib/kubelet/*config.yaml | /var/lib/kubelet/kubeadm-flags.env) ;;
      */lost+found) continue ;;
      /var/lib/containerd/* | /var/lib/kubelet/*)
        stay+=("${entry##*/}")
        continue
        ;;
    esac
    find "$entry" -xdev -delete
    gone=true
  done < <(find "$1/" -mindepth 1 -maxdepth 1 -print0)
  if [[ $gone == true ]]; then changed "$1 emptied"; fi
  if ((${#stay[@]})); then echo "kubeone: kept unmanaged files in $1: ${stay[*]}"; fi
}

# wipe <path…>: deletes each path. A mount point or symlinked directory is emptied instead. Never descends into nested mounts: a
# volume that could not be unmounted is not deleted, and the step fails.
wipe() {
  local path
  for path in "$@"; do
    if mountpoint -q "$path" || [[ -L $path && -d $path ]]; then
      if holds "$path"; then
        empty "$path"
      fi
    elif [[ -e $path ]]; then
      rm -rf --one-file-system "$path"
      changed "$path removed"
    fi
  done
}

# unmount_below <directory>: innermost first. The directory itself stays mounted.
unmount_below() {
  local point folder
  folder=$(realpath -m "$1")
  while read -r point; do
    printf -v point '%b' "$point" # /proc/mounts escapes spaces as \040
    umount "$point" 2>/dev/null || umount -l "$point" || true
    changed "$point unmounted"
  done < <(awk -v below="$folder/" 'index($2, below) == 1 {print $2}' /proc/mounts | sort -r)
}
