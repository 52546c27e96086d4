#!/usr/bin/env bash
# Purpose: configure this host's control plane components. The API server has a separate step.
# Inputs:  COMPONENTS       any of etcd, kube-controller-manager and kube-scheduler, separated by spaces
#          KUBEADM_CONFIG   the desired configuration, at the running version
#          KUBERNETES_VERSION, API_SERVER_FLAGS, CONTROLLER_MANAGER_FLAGS, SCHEDULER_FLAGS, ETCD_FLAGS, ETCD_TAG   see kubeadm/program-flags.sh
#          KUBEADM_PATCH_<n>   see kubeadm/patches.sh
# Effect:  updates flags and the kubeadm configuration and restarts each component; rolls a component back on failure

config=/etc/kubernetes/kubeone/kubeadm.yaml
require_files
write_patches
try_patches "$KUBEADM_CONFIG" control-plane all
try_patches "$KUBEADM_CONFIG" etcd local
try_program_flags
write_file "$config" 0600 "$KUBEADM_CONFIG" || true

# runs_anew <component> <ID of its previous process>
runs_anew() {
  local process
  process=$(processes_of "$1" | head -1) && [[ $process != "$2" ]] && healthy "$1"
}

configure_etcd() {
  local rendered=$KUBEONE_STATE/etcd-manifest
  return_withdrawn
  render_phase "$config" "$rendered" etcd local
  keep_newer_etcd "$rendered/etcd.yaml"
  replace_member "$rendered/etcd.yaml"
  record_anew /etc/kubernetes/manifests/etcd.yaml
  rm -rf "$rendered"
  forget_files etcd
  disinherit etcd
}

for component in $COMPONENTS; do
  if [[ $component == etcd ]]; then
    configure_etcd
    continue
  fi
  manifest=/etc/kubernetes/manifests/$component.yaml
  # Back up the current manifest, unless an interrupted attempt already did.
  before=$KUBEONE_STATE/$component-before.yaml
  if [[ ! -e $before ]]; then
    processes_of "$component" | head -1 >"$before.pid" || true
    cp -p "$manifest" "$before.new"
    mv "$before.new" "$before"
  fi
  kubeadm init phase control-plane "${component#kube-}" --config "$config"
  follow_bundle
  old=$(cat "$before.pid" 2>/dev/null || true)
  if cmp -s "$before" "$manifest"; then old=; fi
  if ! wait_until 150 "$component with its new settings" runs_anew "$component" "$old"; then
    why=$(last_error "$component")
    put_files_back "$component"
    cp -p "$before" "/etc/kubernetes/$component.kubeone-new"
    mv "/etc/kubernetes/$component.kubeone-new" "$manifest"
    if wait_until 150 "$component with its previous settings" healthy "$component"; then answers="and it is healthy"; else answers="but it is not healthy yet"; fi
    rm -f "$before" "$before.pid"
    fail --decision "$component did not start with the settings in the manifest; its previous configuration was restored, $answers${why:+; its log ends with: $why}" \
      "check its logs in /var/log/pods on the host, fix controlPlaneComponents in the manifest, cancel this run, then run kubeone-client apply"
  fi
  if ! cmp -s "$before" "$manifest"; then changed "$component configured"; fi
  record_anew "$manifest"
  only_flags "$component"
  forget_files "$component"
  disinherit "$component"
  rm -f "$before" "$before.pid"
done
kubeadm init phase upload-config kubeadm --config "$config" >/dev/null
