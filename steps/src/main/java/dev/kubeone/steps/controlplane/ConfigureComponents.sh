#!/usr/bin/env bash
# Purpose: bring parts of this host's control plane up to the manifest; the API server has a step of its own.
# Inputs:  COMPONENTS       etcd, kube-controller-manager, kube-scheduler: which of them, separated by spaces
#          KUBEADM_CONFIG   what the cluster should be like, at the version that runs
#          KUBERNETES_VERSION, API_SERVER_FLAGS, CONTROLLER_MANAGER_FLAGS, SCHEDULER_FLAGS   see kubeadm/program-flags.sh
# Effect:  flags and kubeadm's configuration as wanted; each part restarted, or as it was before

config=/etc/kubernetes/kubeone/kubeadm.yaml
try_program_flags
write_file "$config" 0600 "$KUBEADM_CONFIG" || true

# runs_as_written <component>: with the flags of its manifest, and well. The kernel cuts a process's name at 15 characters.
runs_as_written() {
  local process written
  process=$(pgrep -o -x "${1:0:15}") || return 1
  written=$(sed -nE "s/^ +- ['\"]?(--[^'\"]*)['\"]?\$/\1/p" "/etc/kubernetes/manifests/$1.yaml" | sort)
  [[ $(tr '\0' '\n' <"/proc/$process/cmdline" | grep '^--' | sort) == "$written" ]] && healthy "$1"
}

for component in $COMPONENTS; do
  manifest=/etc/kubernetes/manifests/$component.yaml
  # What ran before: of an attempt that did not end, what ran before that.
  before=$KUBEONE_STATE/$component-before.yaml
  if [[ ! -e $before ]]; then
    cp -p "$manifest" "$before.new"
    mv "$before.new" "$before"
  fi
  if [[ $component == etcd ]]; then phase=(etcd local); else phase=(control-plane "${component#kube-}"); fi
  kubeadm init phase "${phase[@]}" --config "$config"
  if ! wait_until 150 "$component with its new flags" runs_as_written "$component"; then
    cp -p "$before" "/etc/kubernetes/$component.kubeone-new"
    mv "/etc/kubernetes/$component.kubeone-new" "$manifest"
    if wait_until 150 "$component as it was" runs_as_written "$component"; then answers="and it is well"; else answers="but it is not well yet"; fi
    rm "$before"
    fail --decision "$component does not run with the manifest's flags; its old configuration is back, $answers" \
      "look at its logs in /var/log/pods on the host, correct controlPlaneComponents in the manifest, cancel this run, then kubeone-client apply"
  fi
  if ! cmp -s "$before" "$manifest"; then changed "$component configured"; fi
  record_anew "$manifest"
  only_flags "$component"
  rm "$before"
done
kubeadm init phase upload-config kubeadm --config "$config" >/dev/null
