#!/usr/bin/env bash
# Purpose: manage a Kubernetes package repository that, unlike the mirror's, changes over time as the real one does.
# Usage:   repository.sh NAME create                  create an empty repository with a new key and print its URL
#          repository.sh NAME publish VERSION [AS]    add the mirror's packages of VERSION, optionally as patch version AS
#          repository.sh NAME expire SECONDS          make the key expire after SECONDS
#          repository.sh NAME extend [MINOR]          extend the key; if MINOR (v1.NN) is given, only it serves the new copy
#          repository.sh NAME replace                 sign everything with a new key
#          repository.sh NAME rpms                    build the same packages for dnf, signed with the current key
#          repository.sh NAME remove                  remove the repository
# Inputs:  see settings.sh
# Effect:  writes deb/repositories/NAME (served) and repositories/NAME (the private key) in the cache.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"
# shellcheck source=lab/lib/mirror-packages.sh
. "$lab/lib/mirror-packages.sh"
# shellcheck source=lab/lib/mirror-rpms.sh
. "$lab/lib/mirror-rpms.sh"

usage() {
  sed -n '3,9p' "$0" >&2
  exit 2
}

[[ ${1:-} =~ ^[a-z0-9-]+$ ]] || usage
served=$cache/deb/repositories/$1
# The functions of mirror-packages.sh sign with the key below this directory.
mirror=$cache/repositories/$1
trap 'gpgconf --homedir "$mirror/gnupg" --kill gpg-agent' EXIT

new_key() {
  gpgconf --homedir "$mirror/gnupg" --kill gpg-agent
  rm -rf "$mirror/gnupg"
  install -d -m 700 "$mirror/gnupg"
  signing_key
}

set_expiry() { # in gpg syntax: seconds=30, 2y
  local gpg=(gpg --homedir "$mirror/gnupg" --batch --quiet) fingerprint
  fingerprint=$("${gpg[@]}" --list-keys --with-colons | awk -F: '$1 == "fpr" {print $10}')
  "${gpg[@]}" --quick-set-expire "$fingerprint" "$1"
  "${gpg[@]}" --armor --export >"$mirror/gnupg/public.asc"
}

serve_key() { # [MINOR]
  local directory
  for directory in "$served"/${1:-v*}/deb; do
    if [[ -d $directory ]]; then cp "$mirror/gnupg/public.asc" "$directory/Release.key"; fi
  done
}

# Signing does not change which copy of the key a release serves.
sign() { # DIRECTORY
  local copy=
  if [[ -s $1/Release.key ]]; then copy=$(<"$1/Release.key"); fi
  index_repository "$1"
  if [[ -n $copy ]]; then echo "$copy" >"$1/Release.key"; fi
}

publish() { # VERSION [AS]
  local minor=v${1%.*} as=${2:-$1} root=$mirror/root name package
  local directory=$served/$minor/deb
  mkdir -p "$directory/amd64"
  for name in kubeadm kubelet kubectl; do
    package=$cache/deb/$minor/amd64/${name}_$1-1.1_amd64.deb
    [[ -s $package ]] || die "the mirror has no packages for $1. To build them, run: lab mirror v$1"
    if [[ $as == "$1" ]]; then
      ln -f "$package" "$directory/amd64/"
    else
      dpkg-deb --raw-extract "$package" "$root"
      make_deb "$directory" "$name" "$as-1.1" "$(dpkg-deb --field "$package" Depends)" "$root"
    fi
  done
  ln -f "$cache/deb/$minor"/amd64/kubernetes-cni_*.deb "$directory/amd64/"
  # An empty stub, because the mirror cannot build crictl. As in the upstream repository, no other package depends on it.
  make_deb "$directory" cri-tools "${minor#v}.0-1.1" "" "$root"
  sign "$directory"
}

if [[ ${2:-} != @(create|remove|) && ! -d $mirror ]]; then die "repository $1 does not exist. To create it, run: lab repository $1 create"; fi
case ${2:-} in
  create)
    rm -rf "$served"
    mkdir -p "$served"
    new_key
    say "https://pkgs.k8s.io/repositories/$1"
    ;;
  publish) publish "${3:?version}" "${4:-}" ;;
  expire)
    set_expiry "seconds=${3:?seconds}"
    serve_key
    ;;
  extend)
    set_expiry 2y
    serve_key "${3:-}"
    ;;
  replace)
    new_key
    for directory in "$served"/v*/deb; do index_repository "$directory"; done
    ;;
  rpms)
    for directory in "$served"/v*; do
      rm -rf "$directory/rpm"
      rpm_repository "$directory/rpm" "$directory"/deb/amd64/*.deb
    done
    ;;
  remove) rm -rf "$served" "$mirror" ;;
  *) usage ;;
esac
