#!/usr/bin/env bash
# Purpose: print the versions of kubeadm in this host's Kubernetes repository, without changing the package manager's lists.
# Inputs:  REPOSITORY   the repository of one minor release, without its package format
# Family:  package_index   optional: prints an index with the packages' file names, which it reads with fetch
# Effect:  none

fetch() { curl -fsSL --connect-timeout 2 --max-time 4 "$REPOSITORY/$1"; }

if declare -F package_index >/dev/null; then package_index | grep -oE 'kubeadm[-_][0-9]+\.[0-9]+\.[0-9]+-'; fi
