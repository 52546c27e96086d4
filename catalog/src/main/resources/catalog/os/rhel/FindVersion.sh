#!/usr/bin/env bash
# Purpose: check that a repository has the packages for a version, without installing them or changing dnf's repositories.
# Inputs:  KUBERNETES_VERSION      without a leading v
#          KUBERNETES_REPOSITORY   repository of its minor release; "" with a bundle, whose packages the host has
#          PACKAGES                which of kubelet, kubeadm, kubectl, separated by spaces; "" for none
# Effect:  only updates the dnf cache

for package in ${KUBERNETES_REPOSITORY:+$PACKAGES}; do
  dnf -q --refresh list --showduplicates --disableplugin=versionlock --setopt=disable_excludes=all \
    --repofrompath="kubeone-find,$KUBERNETES_REPOSITORY/" --disablerepo='*' --enablerepo=kubeone-find \
    "$package-$KUBERNETES_VERSION" >/dev/null ||
    fail "$package $KUBERNETES_VERSION is not in $KUBERNETES_REPOSITORY" "specify another version in versions.kubernetes or upgrade.through"
done
