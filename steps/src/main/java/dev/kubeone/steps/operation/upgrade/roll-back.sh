#!/usr/bin/env bash
# Purpose: functions that back up and restore the static pods and etcd data that an upgrade replaces.
# Inputs:  KUBERNETES_VERSION   without a leading v
# Effect:  none by itself
# shellcheck disable=SC2154 # variables of upgrade.sh, replace-pods.sh and kubelet/static-pods.sh

# Next to kubeadm's own backups, where restore_lost_manifests finds them.
old_manifests=/etc/kubernetes/tmp/kubeadm-backup-manifests-before-v$KUBERNETES_VERSION
old_data=$etcd_copies$KUBERNETES_VERSION/etcd

etcd_responds() { curl -s --noproxy '*' --max-time 3 -o /dev/null http://127.0.0.1:2381/metrics; }

# roll_back_etcd: the copy lacks the writes that the member has acknowledged since, so it is used only if the previous release
# cannot open the current data.
roll_back_etcd() {
  place "$old_manifests" etcd
  if wait_until 90 "the previous etcd" etcd_responds || [[ ! -d $old_data/member ]]; then return 0; fi
  stop_static_pods etcd
  rm -rf "$etcd_directory/member.restored" "$old_data/member.failed"
  cp -a --reflink=auto "$old_data/member" "$etcd_directory/member.restored"
  mv "$etcd_directory/member" "$old_data/member.failed"
  mv "$etcd_directory/member.restored" "$etcd_directory/member"
  place "$old_manifests" etcd
  echo "etcd's data was restored from $old_data"
}

# roll_back <component that failed> [reason]: like kubeadm, keeps a healthy new etcd, whose cluster may have switched to the new version.
roll_back() {
  local why component others=() answers="which is responding"
  why=${2:-$(last_error "$1")}
  put_files_back "${control_plane[@]}"
  for component in "${control_plane[@]:1}"; do
    if [[ -e $old_manifests/$component.yaml ]]; then others+=("$component"); fi
  done
  if [[ $1 == etcd && -e $old_manifests/etcd.yaml ]]; then
    stop_static_pods etcd "${others[@]}"
    roll_back_etcd
  else
    stop_static_pods "${others[@]}"
  fi
  place "$old_manifests" "${others[@]}"
  await_restarted_api 120 || answers="which is not responding yet"
  fail --decision "the new control plane did not start and was rolled back to the previous one (API server $(version_of kube-apiserver)), $answers: $1 is not healthy${why:+: $why}" \
    "check the pod logs in /var/log/pods on the host, fix the cause, then retry"
}

# back_up <component…>: keeps the backup of an interrupted attempt that has already installed the new version.
back_up() {
  local component
  install -d -m 700 "$old_manifests"
  for component in "$@"; do
    if [[ ! -e $old_manifests/$component.yaml ]] || changes_version "$component"; then
      install -m 600 "$manifests/$component.yaml" "$old_manifests/"
    fi
  done
}

# guard_manifests: restores missing manifests when this script exits or the host boots.
guard_manifests() {
  local file files
  mapfile -t files < <(find "$old_manifests" -name '*.yaml')
  install -d -m 755 "${boot_rule%/*}"
  {
    for file in "${files[@]}"; do echo "C! $manifests/${file##*/} - - - - $file"; done
    echo "r! $boot_rule"
  } >"$boot_rule"
  sync "$boot_rule" "${boot_rule%/*}" "$old_manifests" "${files[@]}"
  trap restore_lost_manifests EXIT
}

copy_etcd_data() {
  rm -rf "$old_data"
  install -d -m 700 "$old_data"
  if ! cp -a --reflink=auto "$etcd_directory/member" "$old_data/member.new"; then
    rm -rf "$old_data"
    fail "could not copy etcd's data to $old_data" "free disk space on the host, then retry"
  fi
  mv "$old_data/member.new" "$old_data/member"
}
