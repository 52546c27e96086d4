#!/usr/bin/env bash
# Purpose: install kubelet, kubeadm, kubectl, crictl and the CNI plugins from packages and lock them.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          PACKAGES             which of the three packages this run may change, separated by spaces
# Effect:  packages at the desired version, version-locked; kubelet enabled
# shellcheck disable=SC2154 # of functions.sh

wanted=()
for package in $PACKAGES; do
  if [[ $(rpm -q --qf '%{VERSION}' "$package" 2>/dev/null || true) != "$KUBERNETES_VERSION" ]]; then
    wanted+=("$package-$KUBERNETES_VERSION")
  fi
done
if ((${#wanted[@]})); then
  # shellcheck disable=SC2086 # one word per package
  dnf -q "${own_sources[@]}" versionlock delete $PACKAGES kubernetes-cni cri-tools >/dev/null 2>&1 || true
  # kubeadm's package does not depend on crictl, which operators need to debug a node. A private mirror may lack it.
  tools=()
  if dnf -q "${own_sources[@]}" -y list --setopt=disable_excludes=kubeone-kubernetes cri-tools >/dev/null 2>&1; then tools=(cri-tools); fi
  dnf_install --setopt=disable_excludes=kubeone-kubernetes "${wanted[@]}" kubernetes-cni "${tools[@]}"
  changed "${wanted[*]}"
fi
locked=$(dnf -q "${own_sources[@]}" versionlock list)
for package in kubelet kubeadm kubectl kubernetes-cni cri-tools; do
  if rpm -q "$package" >/dev/null 2>&1 && ! grep -q "$package-" <<<"$locked"; then
    dnf -q "${own_sources[@]}" versionlock add "$package"
    changed "$package locked"
  fi
done
kubelet_on
