#!/usr/bin/env bash
# Purpose: install the desired containerd version and hold the package.
# Inputs:  CONTAINERD_VERSION   a line such as "2.3", or an exact version
# Effect:  package containerd.io installed and held

finish_packages
if [[ -z $(apt-mark showhold containerd.io) ]]; then remember unheld containerd.io; fi
pattern=$(package_pattern "$CONTAINERD_VERSION")
# shellcheck disable=SC2053 # a pattern
if [[ $(installed_version containerd.io) != $pattern ]]; then
  require_packages "containerd.io=$pattern"
  unhold containerd.io
  apt_get -y -o Dpkg::Options::=--force-confold \
    --allow-downgrades install "containerd.io=$pattern"
  changed "containerd.io $(installed_version containerd.io)"
fi
if [[ -z $(apt-mark showhold containerd.io) ]]; then
  unlocked apt-mark -qq hold containerd.io
  changed "containerd.io held"
fi
