#!/usr/bin/env bash
# Purpose: functions for control plane static pods and user-managed static pods, such as kube-vip or haproxy.
# Inputs:  none
# Effect:  none by itself

control_plane=(etcd kube-apiserver kube-controller-manager kube-scheduler)

# has_control_plane: whether this host has the manifest of any control plane component
has_control_plane() {
  local name
  for name in "${control_plane[@]}"; do
    if [[ -e /etc/kubernetes/manifests/$name.yaml ]]; then return 0; fi
  done
  return 1
}

# other_static_pods: prints the user-managed manifests, one per line, excluding copies of control plane manifests
other_static_pods() {
  local path name
  for path in /etc/kubernetes/manifests/*; do
    name=${path##*/}
    if [[ -f $path && " ${control_plane[*]} " != *" ${name%.yaml} "* ]] &&
      ! grep -qE '^  name: (etcd|kube-(apiserver|controller-manager|scheduler))$' "$path"; then echo "$path"; fi
  done
}

# keep_static_pods <directory>: backs up the user-managed manifests before kubeadm empties the manifests directory
keep_static_pods() {
  local path
  while read -r path; do
    install -d -m 700 "$1"
    cp -a "$path" "$1/"
  done < <(other_static_pods)
}

# clear_attempt: cleans up after an unfinished kubeadm init or join that kubeone started. Needs pki/user-files.sh.
clear_attempt() {
  echo "kubeone: cleaning up after an unfinished attempt"
  spare_others_in_etcd
  keep_static_pods "$KUBEONE_STATE/others/manifests"
  keep_user_files
  timeout 120 kubeadm reset --force --cleanup-tmp-dir --cri-socket unix:///run/containerd/containerd.sock >/dev/null 2>&1 || true
  rm -rf /var/lib/etcd/member
  return_user_files
}

# last_error <control plane component>: prints the error with which its newest log ends, if any. An error that ordinary lines follow
# did not stop the process. A stack trace or a usage text may follow it, and the runtime's errors have no level at all.
last_error() {
  local log said
  log=$(find /var/log/pods/kube-system_"$1"-*/"$1" -name '*.log' -printf '%T@ %p\n' 2>/dev/null | sort -n | tail -1 | cut -d' ' -f2- || true)
  if [[ -z $log ]]; then return 0; fi
  said=$(tail -n 100 "$log" | cut -d' ' -f4- | awk '
    /^([EF][0-9][0-9][0-9][0-9] |Error|panic|fatal|\{"level":"(error|fatal|panic))/ {said = $0; leveled = 1; next}
    /^([IW][0-9][0-9][0-9][0-9] |\{"level":")/ {said = ""; leveled = 1; next}
    NF && !leveled {said = $0}
    END {print said}' || true)
  said=${said#\{*\"msg\":}
  said=${said%%,\"stacktrace\"*}
  echo "${said:0:300}"
}

# log_ending <control plane component>: the same, as a clause that is never empty
log_ending() { last_error "$1" | grep . || echo "its log does not end with an error"; }
