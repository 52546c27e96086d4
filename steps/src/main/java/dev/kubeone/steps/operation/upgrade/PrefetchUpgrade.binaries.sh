#!/usr/bin/env bash
# Purpose: check that the release binaries for this host's upgrade are available.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          PACKAGES             which of kubelet, kubeadm, kubectl, separated by spaces
#          BINARIES_URL, ARCHITECTURE   the base URL of the releases, and the CPU architecture
# Effect:  none; the binaries are small, and are downloaded and verified during installation

for program in $PACKAGES; do
  url=$BINARIES_URL/v$KUBERNETES_VERSION/bin/linux/$ARCHITECTURE/$program
  curl -fsSL --retry 3 --retry-connrefused --head -o /dev/null "$url" ||
    fail "could not download $url" "check that the host can reach the URL, or set packageSources in the manifest"
done

fetched_kubelet() { curl -fsSL --retry 3 -o "$1" "$BINARIES_URL/v$KUBERNETES_VERSION/bin/linux/$ARCHITECTURE/kubelet"; }
