#!/usr/bin/env bash
# Purpose: check that the release binaries of a version are available; nothing is installed.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          PACKAGES             which of kubelet, kubeadm, kubectl, separated by spaces; "" for none
#          BINARIES_URL, ARCHITECTURE   the base URL of the releases, and the CPU architecture
# Effect:  none

for program in $PACKAGES; do
  url=$BINARIES_URL/v$KUBERNETES_VERSION/bin/linux/$ARCHITECTURE/$program
  curl -fsSL --retry 3 --retry-connrefused --head -o /dev/null "$url" ||
    fail "could not download $url" "set a different version in versions.kubernetes or upgrade.through, or set packageSources in the manifest"
done

found_binary() { curl -fsSL --retry 3 "$BINARIES_URL/v$KUBERNETES_VERSION/bin/linux/$ARCHITECTURE/$1"; }
