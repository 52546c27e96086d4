#!/usr/bin/env bash
# Purpose: copy Debian's signed security index to the mirror, with the packages that update the host image.
# Inputs:  see settings.sh
# Effect:  creates deb/debian-security in the cache unless it exists, and prints the apt source for lab hosts.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

served=$cache/deb/debian-security

fetch() { curl -fsSL --retry 3 --create-dirs -o "$served.part/$1" "http://deb.debian.org/debian-security/$1"; }

source_at() { echo "deb [check-valid-until=no by-hash=no target=Packages] $1 $suite-security main"; }

copy() {
  local state=$served.part/state apt path
  if [[ -d $served ]]; then return; fi
  "$lab/lib/host-image.sh" "$suite"
  rm -rf "$served.part"
  mkdir -p "$state"/{lists,archives}/partial
  fetch "dists/$suite-security/InRelease"
  fetch "dists/$suite-security/main/binary-amd64/Packages.xz"
  tar -xOf "$cache/host/rootfs-$suite.tar" ./var/lib/dpkg/status >"$state/status"
  source_at "copy:$served.part" >"$state/sources.list"
  apt=(apt-get -qq -o "Dir::State=$state" -o "Dir::State::status=$state/status" -o "Dir::Cache=$state"
    -o "Dir::Etc::sourcelist=$state/sources.list" -o Dir::Etc::sourceparts=- -o APT::Sandbox::User=root)
  "${apt[@]}" -o APT::Update::Error-Mode=any update
  "${apt[@]}" --print-uris --with-new-pkgs upgrade | sed -nE "s,^'.*/(pool/[^']+)'.*,\1,p" | while read -r path; do
    fetch "$(printf '%b' "${path//%/\\x}")"
  done
  rm -rf "$state"
  mv "$served.part" "$served"
}

locked security-updates copy >&2
source_at https://pkgs.k8s.io/debian-security
