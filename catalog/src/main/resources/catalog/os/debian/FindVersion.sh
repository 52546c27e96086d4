#!/usr/bin/env bash
# Purpose: check that a repository has the packages for a version, without installing them or changing apt's lists.
# Inputs:  KUBERNETES_VERSION      without a leading v
#          KUBERNETES_REPOSITORY   flat repository of its minor release; "" with a bundle, whose packages the host has
#          PACKAGES                which of kubelet, kubeadm, kubectl, separated by spaces; "" for none
# Effect:  none

if [[ -n $PACKAGES && -n $KUBERNETES_REPOSITORY ]]; then
  package_lists=$(mktemp -d)
  trap 'rm -rf "$package_lists"' EXIT
  # apt reads the key as another user.
  chmod 755 "$package_lists"
  mkdir -p "$package_lists/lists/partial"
  curl -fsSL --retry 3 --retry-connrefused --max-time 60 -o /dev/null "$KUBERNETES_REPOSITORY/Release.key" ||
    fail "the repository $KUBERNETES_REPOSITORY was not found" "check the version and packageSources in the manifest"
  signing_key "$KUBERNETES_REPOSITORY/Release.key" >"$package_lists/key.asc"
  chmod 644 "$package_lists/key.asc"
  echo "deb [signed-by=$package_lists/key.asc] $KUBERNETES_REPOSITORY/ /" >"$package_lists/sources.list"
  apart=(-o "Dir::Etc::sourcelist=$package_lists/sources.list" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$package_lists/lists"
    -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)
  apt-get -qq "${apart[@]}" -o Acquire::Retries=3 update ||
    fail "the repository $KUBERNETES_REPOSITORY cannot be read" "check that the host can reach it, or set packageSources in the manifest"
  for package in $PACKAGES; do
    apt-cache "${apart[@]}" madison "$package" >"$package_lists/found"
    grep -qF " $KUBERNETES_VERSION-" "$package_lists/found" ||
      fail "$package $KUBERNETES_VERSION is not in $KUBERNETES_REPOSITORY" "specify another version in versions.kubernetes or upgrade.through"
  done
  echo "kubeone: packages for $KUBERNETES_VERSION are available"
fi

found_binary() {
  if [[ -z $KUBERNETES_REPOSITORY ]]; then
    stored_binary "$1"
    return
  fi
  (cd "$package_lists" && apt-get -qq "${apart[@]}" -o Acquire::Retries=3 download "$1=$KUBERNETES_VERSION-*" >&2) &&
    dpkg-deb --fsys-tarfile "$package_lists/$1"_*.deb | tar -xOf - "./usr/bin/$1"
}
