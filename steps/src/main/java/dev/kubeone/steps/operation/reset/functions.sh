#!/usr/bin/env bash
# Purpose: functions for the parts of ResetHost.
# Inputs:  none
# Effect:  none by itself

# has <program>
has() { command -v "$1" >/dev/null; }

# holds <folder>: whether anything is in it
holds() { [[ -d $1 && -n $(find "$1/" -mindepth 1 -print -quit) ]]; }

# empty <folder>: a disk or a folder elsewhere that containerd or the kubelet was given may hold files of others, which stay
empty() {
  local entry stay=() gone=false
  while IFS= read -r -d '' entry; do
    case $entry in
      /var/lib/containerd/io.containerd.* | /var/lib/containerd/tmpmounts) ;;
      /var/lib/kubelet/pods | /var/lib/kubelet/plugins* | /var/lib/kubelet/pod-resources | /var/lib/kubelet/device-plugins) ;;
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

# wipe <path…>: what is there. A disk of its own is emptied and stays mounted; a link stays, and what it leads to is emptied.
# Never into anything that is mounted below: what could not be unmounted, a network volume for one, is not deleted, and the
# step fails.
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
    printf -v point '%b' "$point" # a space is \040 there
    umount "$point" 2>/dev/null || umount -l "$point" || true
    changed "$point unmounted"
  done < <(awk -v below="$folder/" 'index($2, below) == 1 {print $2}' /proc/mounts | sort -r)
}
