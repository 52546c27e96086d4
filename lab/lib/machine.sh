#!/usr/bin/env bash
# Purpose: prepare this machine to run the lab.
# Usage:   machine.sh packages | docker | go | docker-down
# Inputs:  see settings.sh; GOPROXY if Go is not installed
# Effect:  packages: installs missing packages (as root on Debian and Ubuntu), or prints what to install.
#          docker: starts the Docker engine if it is installed and not running.
#          go: prints the path of a Go toolchain that can build Kubernetes; downloads one from the Go module proxy if needed.
#          docker-down: stops the Docker engine only if this script started it.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

go_needed=1.24
go_version=1.26.8
declare -A go_sha256=(
  [amd64]=30c2b1bf7dcc88d3eb0a1364e47ddd9128edb3110a30e8a0ef61cd5856b31de7
)

# Required commands, as command=package.
wanted=(
  debootstrap=debootstrap dpkg-scanpackages=dpkg-dev apt-ftparchive=apt-utils gcc=gcc
  pkg-config=pkg-config gpg=gnupg openssl=openssl jq=jq zstd=zstd ssh=openssh-client shellcheck=shellcheck curl=curl
  ip=iproute2 python3=python3 flock=util-linux iptables=iptables unzip=unzip
)

missing_packages() {
  local pair
  # The Docker client alone is not enough, but a remote engine that responds is.
  if ! docker info >/dev/null 2>&1 && ! { command -v docker && command -v dockerd; } >/dev/null; then echo docker.io; fi
  for pair in "${wanted[@]}"; do
    if ! command -v "${pair%%=*}" >/dev/null; then echo "${pair#*=}"; fi
  done
  if ! compgen -G '/usr/include/seccomp.h' >/dev/null; then echo libseccomp-dev; fi
  if ! python3 -c 'import ensurepip' 2>/dev/null; then echo python3-venv; fi
  if [[ ! -d /etc/ssl/certs || -z $(ls -A /etc/ssl/certs) ]]; then echo ca-certificates; fi
}

packages() {
  local missing
  mapfile -t missing < <(missing_packages | sort -u)
  if [[ ${#missing[@]} == 0 ]]; then return; fi
  if [[ $EUID != 0 ]] || ! command -v apt-get >/dev/null; then
    die "required packages are missing. As root on Debian or Ubuntu, run:" \
      "  apt-get install ${missing[*]}"
  fi
  say "installing ${missing[*]} (about a minute)"
  mkdir -p "$state"
  # This script starts the Docker engine if there is no service manager.
  if ! { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}"; } \
    </dev/null >"$state/apt.log" 2>&1; then
    tail -n 20 "$state/apt.log" >&2
    die "package installation failed; see $state/apt.log"
  fi
}

docker_engine() {
  if docker info >/dev/null 2>&1; then return; fi
  if ! command -v dockerd >/dev/null; then
    die "the Docker engine is not installed. On Debian or Ubuntu, run: apt-get install docker.io"
  fi
  if [[ $EUID != 0 ]]; then
    die "the Docker engine does not respond. Start it, or add this user to the docker group"
  fi
  if [[ -d /run/systemd/system ]]; then
    systemctl start docker
  else
    start_process dockerd dockerd --storage-driver overlay2
  fi
  until_true 60 "the Docker engine (log: $state/dockerd.log)" docker info
}

docker_down() {
  stop_process dockerd
}

recent_go() { # PATH
  local version
  version=$("$1" env GOVERSION 2>/dev/null) || return 1
  version=${version#go}
  [[ $(printf '%s\n' "$go_needed" "${version%%[- ]*}" | sort -V | head -n 1) == "$go_needed" ]]
}

# The Go module proxy serves the Go toolchain as a module.
bring_go() {
  local machine=amd64 place=$cache/go proxy archive
  if [[ $(uname -m) != x86_64 ]]; then die "Go $go_needed or newer is required. Install it; automatic download is supported only on x86_64"; fi
  proxy=${GOPROXY:-https://proxy.golang.org}
  archive=$cache/go.zip.part
  mkdir -p "$cache"
  curl -fsSL -o "$archive" "${proxy%%[,|]*}/golang.org/toolchain/@v/v0.0.1-go$go_version.linux-$machine.zip"
  if [[ $(sha256sum "$archive") != "${go_sha256[$machine]} "* ]]; then
    rm -f "$archive"
    die "checksum mismatch for Go $go_version from ${proxy%%[,|]*}"
  fi
  rm -rf "$place.part"
  unzip -q "$archive" -d "$place.part"
  mv "$place.part/golang.org/toolchain@v0.0.1-go$go_version.linux-$machine" "$place"
  chmod -R u+w,a+rX "$place"
  chmod a+x "$place"/bin/* "$place"/pkg/tool/linux_"$machine"/*
  rm -rf "$place.part" "$archive"
}

go_program() {
  local candidate
  for candidate in "$(command -v go || true)" /usr/local/go/bin/go "$cache/go/bin/go"; do
    if [[ -n $candidate ]] && recent_go "$candidate"; then
      echo "$candidate"
      return
    fi
  done
  bring_go >&2
  echo "$cache/go/bin/go"
}

case ${1:-} in
  packages) packages ;;
  docker) docker_engine ;;
  docker-down) docker_down ;;
  go) go_program ;;
  *)
    sed -n '3p' "$0" >&2
    exit 2
    ;;
esac
