#!/usr/bin/env bash
# Purpose: functions that give etcd, the controller manager and the scheduler on this host their new static pods.
# Inputs:  COMPONENTS       optional: any of etcd, kube-controller-manager and kube-scheduler, separated by spaces
#          KUBEADM_CONFIG   the desired configuration, at the running version
# Effect:  none by itself

config=/etc/kubernetes/kubeone/kubeadm.yaml
controllers=()
for component in ${COMPONENTS:-}; do
  if [[ $component != etcd ]]; then controllers+=("$component"); fi
done

# try_settings: fails before any pod changes.
try_settings() {
  require_files
  write_patches
  try_patches "$KUBEADM_CONFIG" control-plane all
  try_patches "$KUBEADM_CONFIG" etcd local
  try_program_flags
}

# configure_etcd: if the member restarts, the other components are left withdrawn.
configure_etcd() {
  local rendered=$KUBEONE_STATE/etcd-manifest
  if [[ " ${COMPONENTS:-} " != *" etcd "* ]]; then return 0; fi
  install -d -m 700 "$rendered"
  printf '%s' "$KUBEADM_CONFIG" >"$rendered/kubeadm.conf"
  render_phase "$rendered/kubeadm.conf" "$rendered" etcd local
  keep_newer_etcd "$rendered/etcd.yaml"
  restart_member "$rendered/etcd.yaml"
  record_anew /etc/kubernetes/manifests/etcd.yaml
  rm -rf "$rendered"
  forget_files etcd
  disinherit etcd
}

# runs_anew <component> <ID of its previous process>
runs_anew() {
  local process
  process=$(processes_of "$1" | head -1) && [[ $process != "$2" ]] && healthy "$1"
}

# replace_controller <component>: keeps the backup of an interrupted attempt.
replace_controller() {
  local before=$KUBEONE_STATE/$1-before.yaml
  if [[ ! -e $before ]]; then
    processes_of "$1" | head -1 >"$before.pid" || true
    cp -p "$(last_manifest "$1")" "$before.new"
    mv "$before.new" "$before"
  fi
  kubeadm init phase control-plane "${1#kube-}" --config "$config"
  follow_bundle
}

# await_controller <component>: rolls it back if it does not start, and adds why to "failures".
await_controller() {
  local manifest=/etc/kubernetes/manifests/$1.yaml before=$KUBEONE_STATE/$1-before.yaml old why answers
  old=$(cat "$before.pid" 2>/dev/null || true)
  if cmp -s "$before" "$manifest"; then old=; fi
  if wait_until 150 "$1 with its new settings" runs_anew "$1" "$old"; then
    if ! cmp -s "$before" "$manifest"; then changed "$1 configured"; fi
    record_anew "$manifest"
    only_flags "$1"
    forget_files "$1"
    disinherit "$1"
  else
    why=$(last_error "$1")
    put_files_back "$1"
    install_pod "$1" "$before"
    if wait_until 150 "$1 with its previous settings" healthy "$1"; then answers="and it is healthy"; else answers="but it is not healthy yet"; fi
    failures+="${failures:+; }$1 did not start with the settings in the manifest; its previous configuration was restored, $answers${why:+; its log ends with: $why}"
  fi
  rm -f "$before" "$before.pid"
}

# configure_controllers: they start together, once the API server runs.
configure_controllers() {
  local component failures=''
  for component in kube-controller-manager kube-scheduler; do
    if [[ " ${controllers[*]} " == *" $component "* ]]; then replace_controller "$component"; else return_pods "$component"; fi
  done
  return_withdrawn
  for component in "${controllers[@]}"; do await_controller "$component"; done
  if [[ -n $failures ]]; then
    fail --decision "$failures" \
      "check its logs in /var/log/pods on the host, fix controlPlaneComponents in the manifest, cancel this run, then run kubeone-client apply"
  fi
}
