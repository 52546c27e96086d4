#!/usr/bin/env bash
# Purpose: functions that find and measure the data of this host's etcd member. They need access/api-server-files.sh.
# Inputs:  none
# Effect:  none

etcd_directory=/var/lib/etcd
# The copies that upgrades take; the Kubernetes version follows.
etcd_copies=/etc/kubernetes/tmp/kubeadm-backup-etcd-before-v

is_etcd_directory() { [[ $1 == "$etcd_directory" || $1 -ef $etcd_directory ]]; }

# data_elsewhere: prints a kind and a path if the member does not keep everything in the directory that rendered manifests name
data_elsewhere() {
  local inside path process
  inside=$(pod_flag etcd data-dir)
  path=$(host_path /etc/kubernetes/manifests/etcd.yaml "$inside")
  if [[ -z $path ]]; then
    echo "unset /etc/kubernetes/manifests/etcd.yaml"
  elif ! is_etcd_directory "$path"; then
    # A link cannot replace a mount point or a parent of the data.
    if [[ $(realpath -m "$path") == "$(realpath -m "$etcd_directory")"/* ]] || mountpoint -q "$etcd_directory"; then
      echo "move $path"
    else
      echo "data $path"
    fi
  elif path=$(pod_file etcd wal-dir) && [[ -n $path && ! $path -ef $etcd_directory/member/wal ]]; then
    echo "wal $path"
  elif process=$(pgrep -o -f '^([^ ]*/)?etcd .*--peer-trusted-ca-file=/etc/kubernetes/pki/'); then
    # A container keeps the directory that it started with, whatever was mounted or linked since.
    path=/proc/$process/root$inside
    if [[ ! $path -ef $etcd_directory && -d $path/member ]]; then echo "hidden $path"; fi
  fi
}

# copy_space: prints the MiB that a copy of the data needs, with a reserve, and the MiB that are free without earlier copies
copy_space() {
  local target=${etcd_copies%/*} size available free='' earlier=0
  if [[ ! -d $target ]]; then target=/etc/kubernetes; fi
  # du also fails if etcd removes a file meanwhile.
  read -r size _ < <(exec du -sm "$etcd_directory/member" 2>/dev/null) || return 1
  if compgen -G "$etcd_copies*" >/dev/null; then read -r earlier _ < <(du -csm "$etcd_copies"* 2>/dev/null | tail -1 || true); fi
  while read -r _ _ _ available _; do free=$available; done < <(df -Pm "$target")
  if [[ $free != [0-9]* ]]; then return 1; fi
  echo "$((size + 100)) $((free + earlier))"
}
