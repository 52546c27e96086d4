#!/usr/bin/env bash
# Purpose: functions that let the new kubeadm and kubelet check the configuration that the upgrade will give them.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          KUBEADM_CONFIG       the configuration that this host will upload
#          KUBELET_CONFIG_FROM  optional: config.yaml will be replaced from the "manifest", or from the ConfigMap in the "cluster"
# Effect:  none by itself. The functions write only to the directory in $scratch.
# shellcheck disable=SC2154 # variables of PrefetchUpgrade.sh and kubelet/kubeadm-flags.sh

start_again="in the manifest, cancel this run, then start the upgrade again"

try_kubeadm_config() {
  local said
  printf '%s' "${KUBEADM_CONFIG:-}" >"$scratch/kubeadm.yaml"
  if said=$(timeout 60 kubeadm config validate --config "$scratch/kubeadm.yaml" 2>&1); then return 0; fi
  said=$(sed -E '/^([WI][0-9]{4} |To see the stack)/d; s/^error: //' <<<"$said" | paste -sd ' ')
  if [[ -z $said ]]; then fail "could not check the configuration with kubeadm $KUBERNETES_VERSION: it did not respond" "check the host's load, then retry"; fi
  fail --decision "kubeadm $KUBERNETES_VERSION rejects its configuration: ${said:0:400}" \
    "fix the setting, such as kubeadm.featureGates, $start_again"
}

kubelet_is_customized() {
  grep -qsE '^( *KUBELET_EXTRA_ARGS=.*--|featureGates:)|--feature-gates' \
    /etc/default/kubelet /etc/sysconfig/kubelet /var/lib/kubelet/{config.yaml,kubeadm-flags.env} /etc/kubernetes/kubelet.conf.d/*.conf
}

# kubelet_accepts <binary> <flag…>: otherwise sets $rejection. The kubelet has no dry run. It loads and validates its whole
# configuration, and then exits at the contradictory lock flags, before it uses the host. Without a kubeconfig, it could not run either.
kubelet_accepts() {
  local said code=0
  said=$(timeout 60 "$@" --root-dir "$scratch" --cert-dir "$scratch" --kubeconfig /nonexistent --bootstrap-kubeconfig= \
    --exit-on-lock-contention --lock-file= 2>&1) || code=$?
  if [[ $said == *'cannot exit on lock file contention'* ]]; then return 0; fi
  # An unknown feature gate in a file causes a panic.
  rejection=$(sed -nE 's/^panic: (.*error: )?//p' <<<"$said")
  if [[ -z $rejection && $said == *'err='* ]]; then rejection=$(exit_error "$said"); fi
  if [[ -n $rejection ]]; then return 1; fi
  fail "could not check the configuration with the kubelet $KUBERNETES_VERSION: it exited with code $code: $(tail -1 <<<"$said")" \
    "check the host's load and that $KUBEONE_STATE allows executing binaries, then retry"
}

# next_kubelet_config: writes the next config.yaml, and sets $config_fix
next_kubelet_config() {
  if [[ ${KUBELET_CONFIG_FROM:-} == manifest ]]; then
    config_fix="fix kubeletConfig $start_again"
    # The drop-in file already has all of the manifest's settings.
    printf 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nfailCgroupV1: false\n'
  elif [[ ${KUBELET_CONFIG_FROM:-} == cluster ]]; then
    config_fix="fix it with kubectl -n kube-system edit configmap kubelet-config, then retry"
    kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout 20s -n kube-system get configmap kubelet-config -o 'jsonpath={.data.kubelet}' ||
      fail "could not read the ConfigMap kubelet-config in kube-system" "check that it exists and that the API is available, then retry"
  else
    config_fix="fix /var/lib/kubelet/config.yaml on the host, then retry"
    cat /var/lib/kubelet/config.yaml
  fi >"$scratch/config.yaml"
}

rejected() { fail --decision "the kubelet $KUBERNETES_VERSION rejects $1: $rejection" "$2"; }

# try_kubelet_config <binary>: checks the configuration, its drop-in files and the flags together, as the kubelet merges them.
try_kubelet_config() {
  local file flags whole
  next_kubelet_config
  read -ra flags <<<"$({ upgraded_kubeadm_flags; echo; cat /etc/default/kubelet /etc/sysconfig/kubelet 2>/dev/null || true; } |
    sed -nE "s/^ *KUBELET_(KUBEADM|EXTRA)_ARGS=[\"']?([^\"']*).*/\2/p" | paste -sd ' ')"
  if kubelet_accepts "$1" --config "$scratch/config.yaml" "${flags[@]}"; then return 0; fi

  # Add one source after another to find the one that must be fixed.
  whole=$rejection
  mkdir "$scratch/drop-ins"
  set -- "$1" --config "$scratch/config.yaml" --config-dir "$scratch/drop-ins"
  kubelet_accepts "$@" || rejected "its configuration" "$config_fix"
  for file in /etc/kubernetes/kubelet.conf.d/*.conf; do
    if [[ ! -f $file ]]; then continue; fi
    cp "$file" "$scratch/drop-ins"
    if kubelet_accepts "$@"; then continue; fi
    if [[ $file == */10-kubeone.conf ]]; then
      rejected "the manifest's settings" "fix kubeletConfig, or this host's kubelet field, $start_again"
    fi
    rejected "$file" "fix that file on the host, then retry; if it is listed under files, fix it $start_again"
  done
  rejection=$whole
  rejected "its flags" "fix them in $kubeadm_flags or KUBELET_EXTRA_ARGS on the host, then retry"
}
