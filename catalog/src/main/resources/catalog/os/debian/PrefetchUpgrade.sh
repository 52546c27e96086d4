#!/usr/bin/env bash
# Purpose: download the packages for this host's upgrade without installing them.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          PACKAGES             which of kubelet, kubeadm, kubectl, separated by spaces; "" to fetch only images
# Effect:  packages in apt's cache

if [[ -n $PACKAGES ]]; then
  wanted=()
  for package in $PACKAGES; do wanted+=("$package=$KUBERNETES_VERSION-*"); done
  finish_packages
  require_packages "${wanted[@]}"
  apt_get -y --allow-change-held-packages --allow-downgrades \
    --download-only install "${wanted[@]}" ||
    fail "could not download the packages for Kubernetes $KUBERNETES_VERSION" "check that the repository has this version and that the host can reach it"
  echo "kubeone: packages for $KUBERNETES_VERSION downloaded"
fi

fetched_kubelet() { stored_binary kubelet >"$1"; }

offers_containerd() (require_packages "containerd.io=$1.*")
