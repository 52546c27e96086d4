#!/usr/bin/env bash
# Purpose: install the desired containerd version and hold the package.
# Inputs:  CONTAINERD_VERSION   a prefix: "2.2"
# Effect:  package containerd.io installed and held

finish_packages
if [[ -z $(apt-mark showhold containerd.io) ]]; then remember unheld containerd.io; fi
installed=$(installed_version containerd.io)
if [[ $installed != "$CONTAINERD_VERSION"[.-]* ]]; then
  require_packages "containerd.io=$CONTAINERD_VERSION.*"
  unhold containerd.io
  apt_get -y -o Dpkg::Options::=--force-confold \
    --allow-downgrades install "containerd.io=$CONTAINERD_VERSION.*"
  changed "containerd.io $(installed_version containerd.io)"
fi
if [[ -z $(apt-mark showhold containerd.io) ]]; then
  unlocked apt-mark -qq hold containerd.io
  changed "containerd.io held"
fi
