#!/usr/bin/env bash
# Purpose: download the packages that the upgrade of this host will install, and install nothing.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          PACKAGES             which of kubelet, kubeadm, kubectl, separated by spaces; "" where only images are wanted
# Effect:  packages in apt's cache

if [[ -n $PACKAGES ]]; then
  wanted=()
  for package in $PACKAGES; do wanted+=("$package=$KUBERNETES_VERSION-*"); done
  finish_packages
  require_packages "${wanted[@]}"
  apt_get -y --allow-change-held-packages --allow-downgrades \
    --download-only install "${wanted[@]}" ||
    fail "the packages of Kubernetes $KUBERNETES_VERSION cannot be downloaded" "check that the repository has this version and that the host reaches it"
  echo "kubeone: packages of $KUBERNETES_VERSION are here"
fi

fetched_kubelet() {
  local package
  for package in /var/cache/apt/archives/kubelet_"$KUBERNETES_VERSION"-*.deb; do
    dpkg-deb --fsys-tarfile "$package" | tar -xOf - ./usr/bin/kubelet >"$1"
    return
  done
}
