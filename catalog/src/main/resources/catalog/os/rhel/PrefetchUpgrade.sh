#!/usr/bin/env bash
# Purpose: download the packages that the upgrade of this host will install, and install nothing.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          PACKAGES             which of kubelet, kubeadm, kubectl, separated by spaces; "" where only images are wanted
# Effect:  packages in dnf's cache

if [[ -n $PACKAGES ]]; then
  wanted=()
  for package in $PACKAGES; do wanted+=("$package-$KUBERNETES_VERSION"); done
  dnf_install --downloadonly --setopt=keepcache=1 --setopt=disable_excludes=kubeone-kubernetes \
    --disableplugin=versionlock "${wanted[@]}" ||
    fail "the packages of Kubernetes $KUBERNETES_VERSION cannot be downloaded" "check that the repository has this version and that the host reaches it"
  echo "kubeone: packages of $KUBERNETES_VERSION are here"
fi

fetched_kubelet() {
  local package
  package=$(find /var/cache/dnf /var/cache/libdnf5 -name "kubelet-$KUBERNETES_VERSION-*.rpm" -print -quit 2>/dev/null || true)
  rpm2cpio "$package" | cpio --extract --to-stdout --quiet ./usr/bin/kubelet >"$1"
}
