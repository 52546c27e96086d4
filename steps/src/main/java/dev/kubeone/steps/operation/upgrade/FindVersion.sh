#!/usr/bin/env bash
# Purpose: pull the images of a version on the upgrade path, and let its binaries check the flags and feature gates.
# Inputs:  IMAGES   one per line
#          KUBERNETES_VERSION   without a leading v
#          KUBEADM_CONFIG, KUBELET_CONFIG_FROM   optional; see try-config.sh
#          API_SERVER_FLAGS, CONTROLLER_MANAGER_FLAGS, SCHEDULER_FLAGS, ETCD_FLAGS, ETCD_TAG   optional; see kubeadm/program-flags.sh
# Family:  found_binary <name>   optional: prints the binary of this version
#          $package_lists        optional: a directory to delete afterwards
# Effect:  the images are in containerd; existing ones are not pulled again

scratch=$KUBEONE_STATE/next-version
rm -rf "$scratch"
install -d -m 700 "$scratch"
# shellcheck disable=SC2154 # of the family's script
trap 'rm -rf "$scratch" "${package_lists:-}"' EXIT
log=$scratch/pull.log
present=$(ctr --namespace k8s.io images list -q)
while read -r image; do
  if grep -qxF "$image" <<<"$present"; then continue; fi
  pull "$image" "$log" ||
    not_pulled "$image" "$log" "set a different version in versions.kubernetes or upgrade.through, or check the registry, the mirror or the proxy in the manifest"
  changed "$image"
done <<<"$IMAGES"
try_all_flags

# download <name>: PrefetchUpgrade.sh repeats the checks with the package that will be installed.
download() {
  if declare -F found_binary >/dev/null && found_binary "$1" >"$scratch/$1" && chmod 700 "$scratch/$1"; then return 0; fi
  echo "kubeone: could not check the configuration with $1 $KUBERNETES_VERSION yet; it is checked when the upgrade reaches that version"
  return 1
}

if [[ -n ${KUBEADM_CONFIG:-} ]] && download kubeadm; then PATH=$scratch:$PATH try_kubeadm_config; fi
if [[ -n ${KUBELET_CONFIG_FROM:-} ]] && kubelet_is_customized && download kubelet; then
  try_kubelet_flags "$scratch/kubelet"
  try_kubelet_config "$scratch/kubelet"
fi
