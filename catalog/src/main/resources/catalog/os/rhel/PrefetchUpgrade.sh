#!/usr/bin/env bash
# Purpose: download the packages for this host's upgrade without installing them.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          PACKAGES             which of kubelet, kubeadm, kubectl, separated by spaces; "" to fetch only images
# Effect:  packages in dnf's cache
# shellcheck disable=SC2154 # of functions.sh

if [[ -n $PACKAGES ]]; then
  wanted=()
  for package in $PACKAGES; do wanted+=("$package-$KUBERNETES_VERSION"); done
  dnf_install --downloadonly --setopt=keepcache=1 --setopt=disable_excludes=kubeone-kubernetes \
    --disableplugin=versionlock "${wanted[@]}" ||
    fail "could not download the packages for Kubernetes $KUBERNETES_VERSION" "check that the repository has this version and that the host can reach it"
  echo "kubeone: packages for $KUBERNETES_VERSION downloaded"
fi

fetched_kubelet() {
  local package
  package=$(find /var/lib/kubeone-bundle /var/cache/dnf /var/cache/libdnf5 -name "kubelet-$KUBERNETES_VERSION-*.rpm" -print -quit 2>/dev/null || true)
  rpm2cpio "$package" | cpio --extract --to-stdout --quiet ./usr/bin/kubelet >"$1"
}

offers_containerd() { dnf -q "${own_sources[@]}" list --showduplicates --disableplugin=versionlock "containerd.io-$1.*"; }
