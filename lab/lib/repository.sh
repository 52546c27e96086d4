#!/usr/bin/env bash
# Purpose: a Kubernetes package repository that changes over time, as the real one does, beside the mirror's fixed one.
# Usage:   repository.sh NAME create                  an empty repository with its own key; prints its URL
#          repository.sh NAME publish VERSION [AS]    adds the mirror's packages of VERSION, relabelled AS another patch version
#          repository.sh NAME expire SECONDS          the key expires in so many seconds
#          repository.sh NAME extend [MINOR]          extends the key; only v1.NN serves the new copy if one is named
#          repository.sh NAME replace                 signs everything with a new key
#          repository.sh NAME rpms                    the same packages for dnf, signed with the current key
#          repository.sh NAME remove
# Inputs:  as in settings.sh
# Effect:  files below deb/repositories/NAME (served) and repositories/NAME (the private key) of the cache.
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

set_expiry() { # as gpg takes it: seconds=30, 2y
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
    [[ -s $package ]] || die "the mirror has no packages of $1; build them: lab mirror v$1"
    if [[ $as == "$1" ]]; then
      ln -f "$package" "$directory/amd64/"
    else
      dpkg-deb --raw-extract "$package" "$root"
      make_deb "$directory" "$name" "$as-1.1" "$(dpkg-deb --field "$package" Depends)" "$root"
    fi
  done
  ln -f "$cache/deb/$minor"/amd64/kubernetes-cni_*.deb "$directory/amd64/"
  # The name only: the mirror cannot build crictl. As upstream, no other package depends on it.
  make_deb "$directory" cri-tools "${minor#v}.0-1.1" "" "$root"
  sign "$directory"
}

if [[ ${2:-} != @(create|remove|) && ! -d $mirror ]]; then die "there is no repository $1; create it: lab repository $1 create"; fi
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
