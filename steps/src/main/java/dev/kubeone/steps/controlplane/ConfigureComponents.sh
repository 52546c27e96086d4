#!/usr/bin/env bash
# Purpose: configure this host's control plane components. The API server has a separate step.
# Inputs:  COMPONENTS       any of etcd, kube-controller-manager and kube-scheduler, separated by spaces
#          KUBEADM_CONFIG   the desired configuration, at the running version
#          KUBERNETES_VERSION, API_SERVER_FLAGS, CONTROLLER_MANAGER_FLAGS, SCHEDULER_FLAGS   see kubeadm/program-flags.sh
# Effect:  updates flags and the kubeadm configuration and restarts each component; rolls a component back on failure

config=/etc/kubernetes/kubeone/kubeadm.yaml
try_program_flags
write_file "$config" 0600 "$KUBEADM_CONFIG" || true

# runs_as_written <component>: whether it is healthy and runs with the flags in its static pod manifest. The kernel truncates
# process names to 15 characters.
runs_as_written() {
  local process written
  process=$(pgrep -o -x "${1:0:15}") || return 1
  written=$(sed -nE "s/^ +- ['\"]?(--[^'\"]*)['\"]?\$/\1/p" "/etc/kubernetes/manifests/$1.yaml" | sort)
  [[ $(tr '\0' '\n' <"/proc/$process/cmdline" | grep '^--' | sort) == "$written" ]] && healthy "$1"
}

configure_etcd() {
  local rendered=$KUBEONE_STATE/etcd-manifest
  return_withdrawn
  render_phase "$config" "$rendered" etcd local
  keep_newer_etcd "$rendered/etcd.yaml"
  replace_member "$rendered/etcd.yaml"
  record_anew /etc/kubernetes/manifests/etcd.yaml
  rm -rf "$rendered"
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
    cp -p "$manifest" "$before.new"
    mv "$before.new" "$before"
  fi
  kubeadm init phase control-plane "${component#kube-}" --config "$config"
  follow_bundle
  if ! wait_until 150 "$component with its new flags" runs_as_written "$component"; then
    cp -p "$before" "/etc/kubernetes/$component.kubeone-new"
    mv "/etc/kubernetes/$component.kubeone-new" "$manifest"
    if wait_until 150 "$component with its previous flags" runs_as_written "$component"; then answers="and it is healthy"; else answers="but it is not healthy yet"; fi
    rm "$before"
    fail --decision "$component did not start with the flags in the manifest; its previous configuration was restored, $answers" \
      "check its logs in /var/log/pods on the host, fix controlPlaneComponents in the manifest, cancel this run, then run kubeone-client apply"
  fi
  if ! cmp -s "$before" "$manifest"; then changed "$component configured"; fi
  record_anew "$manifest"
  only_flags "$component"
  rm "$before"
done
kubeadm init phase upload-config kubeadm --config "$config" >/dev/null
