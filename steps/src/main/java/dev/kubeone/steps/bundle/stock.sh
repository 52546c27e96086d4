#!/usr/bin/env bash
# Purpose: where a host keeps what it has received from a bundle.
# Inputs:  none
# Effect:  none by itself
# shellcheck disable=SC2034 # for the scripts that follow

# The package manager reads the packages as another user.
umask 022

# Packages are stored as packages/DIGEST/NAME. Complete blobs wait in incoming, which is an OCI image layout.
stock=/var/lib/kubeone-bundle
incoming=$stock/incoming/blobs/sha256
partial=$stock/partial

pushed_label=kubeone.k8c.io/bundle
# The kubelet's garbage collection skips images with this label.
pinned_label=io.cri-containerd.pinned

images() { timeout "${limit:-60}" ctr --namespace k8s.io images "$@"; }

open_stock() {
  install -d -m 755 "$stock" "$stock/packages"
  install -d -m 700 "$stock/incoming" "$incoming" "$partial"
  echo 'Packages from a kubeone bundle. A reset removes this directory.' >"$stock/README"
}
