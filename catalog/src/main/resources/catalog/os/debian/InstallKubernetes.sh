#!/usr/bin/env bash
# Purpose: install kubelet, kubeadm, kubectl, crictl and the CNI plugins from packages and hold them.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          PACKAGES             which of the three packages this run may change, separated by spaces
# Effect:  packages at the desired version, held; kubelet enabled

finish_packages
wanted=()
for package in $PACKAGES; do
  installed=$(installed_version "$package")
  if [[ $installed != "$KUBERNETES_VERSION"-* ]]; then wanted+=("$package=$KUBERNETES_VERSION-*"); fi
done
if ((${#wanted[@]})); then
  require_packages "${wanted[@]}"
  # kubeadm's package does not depend on crictl, which operators need to debug a node. A private mirror may lack it.
  tools=()
  if offered cri-tools; then tools=(cri-tools); fi
  # shellcheck disable=SC2086 # one word per package
  unhold $PACKAGES kubernetes-cni cri-tools
  apt_get -y -o Dpkg::Options::=--force-confold \
    --allow-downgrades install "${wanted[@]}" kubernetes-cni "${tools[@]}"
  changed "${wanted[*]}"
fi
held=$(apt-mark showhold)
loose=()
for package in kubelet kubeadm kubectl kubernetes-cni cri-tools; do
  if dpkg-query -W "$package" >/dev/null 2>&1 && ! grep -qx "$package" <<<"$held"; then loose+=("$package"); fi
done
if ((${#loose[@]})); then
  unlocked apt-mark -qq hold "${loose[@]}"
  for package in "${loose[@]}"; do changed "$package held"; done
fi
kubelet_on
