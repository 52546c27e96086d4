#!/usr/bin/env bash
# Purpose: functions that list the manifest's files on this host, and restart the services that read them.
# Inputs:  none
# Effect:  none by itself
# shellcheck disable=SC2154 # variables of undo.sh and kubelet/record.sh

# One line for each file: its path, its ID in the plan, and the digest of its content.
files_list=$KUBEONE_STATE/files

listed_id() { awk -v path="$1" '$1 == path {print $2}' "$files_list" 2>/dev/null || true; }

# list_file <path> [ID]: without an ID, removes the file from the list.
list_file() {
  touch "$files_list"
  (umask 077 && awk -v path="$1" '$1 != path' "$files_list" >"$files_list.new")
  if [[ -n ${2:-} ]]; then echo "$1 $2 $(sha256sum <"$1" | cut -d' ' -f1)" >>"$files_list.new"; fi
  sync "$files_list.new"
  mv -f "$files_list.new" "$files_list"
}

service_of() {
  case $1 in
    /etc/containerd/conf.d/* | */containerd.service.d/*) echo containerd ;;
    /etc/default/kubelet | /etc/sysconfig/kubelet | */kubelet.service.d/*) echo kubelet ;;
  esac
}

# follow_in_record <path>: otherwise a drop-in of a unit would count as a manual change.
follow_in_record() {
  if [[ $1 != */systemd/system/@(kubelet|containerd).service.d/*.conf ]]; then return 0; fi
  if [[ -e $1 ]]; then record_anew "$1"; else rm -f "$record/files$1"; fi
}

# containerd keeps running if its CRI plugin rejects a setting.
runtime_serves() { grep -qE ' ok *$' <<<"$(ctr plugins list 'id==cri')"; }

# restart_service <containerd|kubelet>: prints why it does not run, if it does not.
restart_service() {
  systemctl daemon-reload
  systemctl reset-failed "$1" 2>/dev/null || true
  if [[ $1 == kubelet ]]; then
    restart_kubelet
  elif ! systemctl restart containerd 2>/dev/null || ! wait_until 30 "containerd" runtime_serves; then
    journalctl -n 50 -o cat _SYSTEMD_UNIT=containerd.service | grep -E '^containerd: |level=fatal|failed to load plugin' | tail -1 | cut -c 1-400 |
      grep . || echo "its CRI plugin is not running"
  fi
}

# restart_readers: restarts each service whose files have changed, and restores them if it does not start.
restart_readers() {
  local service why path paths
  for service in containerd kubelet; do
    if [[ ! -d $files_before/$service ]]; then continue; fi
    why=
    if [[ $service == containerd || -e /etc/kubernetes/kubelet.conf ]]; then why=$(restart_service "$service"); else systemctl daemon-reload; fi
    mapfile -t paths < <(find "$files_before/$service" -type f -printf '/%P\n' | sed 's/[.]kubeone-absent$//')
    if [[ -n $why ]]; then put_files_back "$service"; fi
    for path in "${paths[@]}"; do follow_in_record "$path"; done
    if [[ -n $why ]]; then
      restart_service "$service" >&2
      fail --decision "$service did not start with ${paths[*]}, and the previous files were restored: $why" \
        "fix the files, cancel this run, then run kubeone-client apply"
    fi
    forget_files "$service"
    changed "$service reloaded"
  done
}
