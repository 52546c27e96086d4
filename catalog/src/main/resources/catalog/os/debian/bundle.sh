#!/usr/bin/env bash
# Purpose: functions that make the packages of a bundle a source of apt, and that find out what a host lacks.
# Inputs:  none
# Effect:  none by itself
# shellcheck disable=SC2154 # of functions.sh

# use_bundle <directory>: the source is trusted, because signatures were verified when the bundle was created, and digests when
# its packages arrived. A signing key could expire on a host that cannot renew it.
use_bundle() {
  local package
  for package in "$1"/*/*.deb; do
    dpkg-deb --field "$package" || fail --decision "${package##*/} is not a valid package" "correct the directory of packages, then create the bundle again"
    package=${package#"$1"/}
    printf 'Filename: %s\nSize: %s\nSHA256: %s\n\n' "$package" "$(stat -c %s "$1/$package")" "${package%%/*}"
  done >"$1/Packages.new"
  mv -f "$1/Packages.new" "$1/Packages"
  write_file "$bundle_source" 0644 "deb [trusted=yes] file:$1 ./"$'\n' || true
  rm -f /var/lib/apt/lists/*_kubeone-bundle_*
  refresh_source "$bundle_source"
}

uses_bundle() { [[ -e $bundle_source && ! -e $KUBERNETES_REPOSITORY_FILE && ! -e $CONTAINERD_REPOSITORY_FILE ]]; }

installed_names() {
  # shellcheck disable=SC2016 # dpkg fills these in
  dpkg-query -W -f '${db:Status-Status} ${Package}, ${Provides}\n' | sed -n 's/^installed //p' | tr ',' '\n' | awk '{print $1}'
}

# offered_names <name…>: uses new lists, because the host's may be missing or may belong to a repository that is unreachable.
offered_names() {
  local lists apart
  lists=$(mktemp -d)
  chmod 755 "$lists"
  apart=(-o "Dir::State::lists=$lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)
  # A source that fails offers nothing.
  timeout 90 apt-get -qq "${apart[@]}" -o Acquire::Retries=0 -o Acquire::http::Timeout=10 -o Acquire::https::Timeout=10 update >&2 || true
  apt-cache "${apart[@]}" madison "$@" | awk '{print $1}'
  rm -rf "$lists"
}
