#!/usr/bin/env bash
# Purpose: restore Kubernetes files from the record and restart the components that use them.
# Inputs:  KUBERNETES_VERSION   the expected version of the record, without a leading v
# Effect:  files, drop-ins and file modes as recorded; kubelet, containerd and static pods restarted if their files changed

if [[ $(recorded_version) != "$KUBERNETES_VERSION" ]]; then
  fail "the recorded files on this host are not for version $KUBERNETES_VERSION" "check the host again: kubeone-client drift"
fi
restart=()
components=()

serves() {
  case $path in
    */kubelet.service* | /var/lib/kubelet/*) restart+=(kubelet) ;;
    */containerd.service*) restart+=(containerd) ;;
    /etc/kubernetes/manifests/*) components+=("$(basename "$path" .yaml)") ;;
  esac
}

process_of() { pgrep -o -x "$1" || true; }
declare -A before
for component in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  before[${component:0:15}]=$(process_of "${component:0:15}")
done

# A member that is running leaves service in order. That needs the kubelet, whose own files may be among the damaged ones.
etcd=/etc/kubernetes/manifests/etcd.yaml
# shellcheck disable=SC2154 # of record.sh
if [[ -e $record/files$etcd ]] && ! cmp -s "$record/files$etcd" $etcd; then
  if [[ -e $etcd ]] && own_api && systemctl is-active --quiet kubelet; then
    replace_member "$record/files$etcd"
  else
    before_member_restart "$record/files$etcd"
  fi
fi

while IFS='|' read -r kind path _ was; do
  case $kind in
    missing | changed)
      put_back "$path"
      serves
      changed "$path restored"
      ;;
    extra)
      install -d -m 700 "$KUBEONE_STATE/removed"
      mv -f "$path" "$KUBEONE_STATE/removed/$(basename "$path")"
      serves
      changed "$path removed; a copy is in $KUBEONE_STATE/removed"
      ;;
    mode)
      chmod "$was" "$path"
      changed "mode of $path $was"
      ;;
  esac
done < <(compare_files)

if ((${#restart[@]})); then
  systemctl daemon-reload
  mapfile -t units < <(printf '%s\n' "${restart[@]}" | sort -u)
  for unit in "${units[@]}"; do
    systemctl restart "$unit"
    changed "$unit restarted"
  done
fi
healthy() { [[ $(curl -s --noproxy '*' --max-time 2 http://127.0.0.1:10248/healthz) == ok ]]; }
wait_until 120 "the kubelet" healthy ||
  fail "the kubelet did not become healthy" "check its log: journalctl -u kubelet"

# The kernel truncates process names to 15 characters.
restarted() { local now; now=$(process_of "${1:0:15}") && [[ -n $now && $now != "${before[${1:0:15}]:-}" ]]; }
for component in "${components[@]}"; do
  # If only a comment changed, the pod is the same and does not restart.
  wait_until 60 "$component to restart" restarted "$component" || true
done
if ((${#components[@]})); then
  await_restarted_api 180 ||
    fail "the API server on this host does not respond after its files were restored" "check its log under /var/log/pods"
fi
