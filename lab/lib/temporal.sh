#!/usr/bin/env bash
# Purpose: install the Temporal binary where the client's local mode expects it, in the version from the client's
#          go.mod. With "server", build the same version of the server and its PostgreSQL schema tool for tests;
#          docker-compose.yml runs these as images.
# Inputs:  $1: empty, "server", "quick" to try conda-forge before a build, or "publish" to add the binary to the mirror as a release;
#          XDG_CACHE_HOME, PATH, GOPROXY; LAB_CACHE (see settings.sh);
#          KUBEONE_TEMPORAL_DOWNLOAD: a mirror of the releases, as for the client
# Effect:  prints the path of the binary. Tries the cache, PATH, the official release (checksum verified), a build from
#          the Go module proxy, which takes several minutes, and finally conda-forge, which may have another version.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

go_mod=$lab/../client/src/main/resources/dev/kubeone/client/local/go.mod
work=""

version_of() { # MODULE
  awk -v module="$1" 'NF > 1 && $(NF - 1) == module {print substr($NF, 2)}' "$go_mod"
}

platform() {
  uname -s -m | tr 'A-Z ' 'a-z_' | sed 's/x86_64/amd64/; s/aarch64/arm64/'
}

checksum() { # FILE
  if command -v sha256sum >/dev/null; then sha256sum "$1"; else shasum -a 256 "$1"; fi
}

download() { # VERSION: into the work directory
  local archive expected releases=${KUBEONE_TEMPORAL_DOWNLOAD:-https://github.com/temporalio/cli/releases/download}/v$1
  archive=temporal_cli_$1_$(platform).tar.gz
  curl -fsSL --connect-timeout 5 -o "$work/checksums.txt" "$releases/checksums.txt" || return 1
  curl -fsSL -o "$work/$archive" "$releases/$archive" || return 1
  expected=$(awk -v file="$archive" '$2 == file {print $1}' "$work/checksums.txt")
  if [[ -z $expected || $(checksum "$work/$archive") != "$expected "* ]]; then
    say "checksum mismatch for the archive from $releases" >&2
    return 1
  fi
  tar -C "$work" -xzf "$work/$archive" temporal
}

build() { # NAME PACKAGE: into the work directory
  local go
  if on_linux; then go=$("$lab/lib/machine.sh" go); else go=$(command -v go); fi || return 1
  cp "$go_mod" "$work/go.mod"
  (cd "$work" && CGO_ENABLED=0 GOFLAGS=-buildvcs=false "$go" build -mod=mod -ldflags='-s -w' -o "$1" "$2") >&2
}

packaged() { # into the work directory
  command -v micromamba >/dev/null || return 1
  micromamba create -y -q -p "$work/conda" -c conda-forge temporalio-cli >&2 || return 1
  cp "$work/conda/bin/temporal" "$work/temporal" || return 1
  say "the pinned Temporal release is unavailable; using conda-forge's $("$work/temporal" --version)" >&2
}

# alone_in DIRECTORY: locks the directory and creates a work directory in it, which is removed on exit.
alone_in() {
  mkdir -p "$1"
  exec 9>"$1/temporal.lock"
  # The lock only saves duplicate work, because the result is moved into place.
  if command -v flock >/dev/null; then flock 9; fi
  work=$(mktemp -d "$1/new.XXXXXX")
  trap 'rm -rf "$work"' EXIT
}

current() { # BINARY
  [[ -x $1 && $("$1" --version) == *"Server $(version_of go.temporal.io/server),"* ]]
}

bring_program() { # PATH [quick]
  if current "$1"; then return; fi
  download "$(version_of github.com/temporalio/cli)" 2>/dev/null ||
    { [[ $2 == quick ]] && packaged; } ||
    build temporal github.com/temporalio/cli/cmd/temporal ||
    packaged || die "could not download, build or install Temporal; put a temporal binary on PATH, then retry"
  mv "$work/temporal" "$1"
}

bring_server() { # DIRECTORY
  local name version
  version=$(version_of go.temporal.io/server)
  if [[ -x $1/temporal-server && $("$1/temporal-server" --version) == *"$version"* ]]; then return; fi
  build temporal-sql-tool go.temporal.io/server/cmd/tools/sql
  build temporal-server go.temporal.io/server/cmd/server
  for name in temporal-sql-tool temporal-server; do mv "$work/$name" "$1/$name"; done
}

publish() { # BINARY
  local version releases archive
  version=$(version_of github.com/temporalio/cli)
  releases=$cache/github/temporalio/cli/releases/download/v$version archive=temporal_cli_${version}_$(platform).tar.gz
  if [[ -s $releases/checksums.txt ]]; then return; fi
  mkdir -p "$releases"
  tar -C "${1%/*}" -chf - temporal | gzip -1 >"$releases/$archive"
  (cd "$releases" && checksum "$archive" >checksums.txt)
}

if [[ ${1-} == publish ]]; then
  publish "$("$0")"
  exit
fi
folder=${XDG_CACHE_HOME:-$HOME/.cache}/kubeone/bin
if [[ ${1-} == server ]]; then
  alone_in "$folder"
  bring_server "$folder"
  exit
fi
if ! current "$folder/temporal" && command -v temporal >/dev/null; then
  command -v temporal
  exit 0
fi
alone_in "$folder"
bring_program "$folder/temporal" "${1-}"
echo "$folder/temporal"
