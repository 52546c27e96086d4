#!/usr/bin/env bash
# Purpose: build stand-ins for the public images that docker-compose.yml uses, from the binaries on this machine:
#          lab/compose-postgres, lab/compose-server, lab/compose-admin-tools and lab/compose-java.
# Inputs:  XDG_CACHE_HOME: where lab/lib/temporal.sh keeps its binaries; PostgreSQL and Java as installed
# Effect:  the images in the local Docker, rebuilt only when a source changes. Installs Docker Compose and netcat
#          if they are missing. Runs as root.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=lab/lib/settings.sh
. "$here/../lib/settings.sh"

temporal=${XDG_CACHE_HOME:-$HOME/.cache}/kubeone/bin
java_home=$(dirname "$(dirname "$(readlink -f "$(command -v java)")")")
postgres=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)

install_tools() {
  local missing=()
  if ! docker compose version >/dev/null 2>&1 && ! command -v docker-compose >/dev/null; then missing+=(docker-compose); fi
  if ! command -v nc.openbsd >/dev/null; then missing+=(netcat-openbsd); fi
  if ((${#missing[@]} > 0)); then
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
  fi
}

# libraries_of FILE…: the shared libraries that the files load, one a line.
libraries_of() {
  # ldd fails for a static binary, which has none.
  { ldd "$@" 2>/dev/null || true; } | awk '$2 == "=>" && $3 ~ /^\// {print $3} $1 ~ /^\/.*[^:]$/ {print $1}' | sort -u
}

assemble() { # ROOT
  local root=$1 name libraries
  mkdir -p "$root"/{etc,home,opt,tmp,var/lib,usr/{bin,lib,lib64,local/bin}}
  chmod 1777 "$root/tmp"
  for name in bin lib lib64; do ln -s "usr/$name" "$root/$name"; done
  for name in sh awk cat chown getent hostname id mkdir mv readlink sed sleep uname useradd; do
    cp -L "$(command -v "$name")" "$root/usr/bin/$name"
  done
  cp -L "$(command -v nc.openbsd)" "$root/usr/bin/nc"
  cp "$temporal"/{temporal,temporal-server,temporal-sql-tool} "$root/usr/local/bin/"
  cp -rL --parents "${postgres%/bin}"/{bin,lib/*.so} /usr/share/postgresql /usr/share/zoneinfo/UTC "$root"
  ln -s "$postgres"/{initdb,postgres,pg_isready} "$root/usr/local/bin/"
  mkdir "$root/opt/java"
  tar -C "$java_home" -ch --ignore-failed-read --exclude=src.zip --exclude=ct.sym bin/java conf lib release 2>/dev/null |
    tar -C "$root/opt/java" -x
  mapfile -t libraries < <(libraries_of "$root"/usr/bin/* "$postgres"/* "${postgres%/bin}"/lib/{plpgsql,btree_gin}.so \
    "$java_home"/lib/{server/libjvm,libzip,libnet}.so | grep -v "^$java_home")
  cp -L --parents "${libraries[@]}" "$root"
  # For Helm's native library, which the worker unpacks at start.
  cp -L --parents /usr/lib/*-linux-gnu/lib{resolv.so.2,pthread.so.0,dl.so.2} "$root"
  printf '%s\n' root:x:0:0::/:/bin/sh postgres:x:999:999::/:/bin/sh temporal:x:1000:1000::/home/temporal:/bin/sh >"$root/etc/passwd"
  printf '%s\n' root:x:0: postgres:x:999: temporal:x:1000: >"$root/etc/group"
  : >"$root/etc/login.defs"
  install -m 755 "$here/postgres.sh" "$here/server.sh" "$root/usr/local/bin/"
}

build() {
  local sources root name
  sources=$({ cat "$here"/*; stat -c '%n %s %Y' "$temporal"/temporal{,-server,-sql-tool} "$postgres/postgres" "$java_home/lib/modules"; } | sha256sum | cut -c1-16)
  if [[ $(docker image inspect -f '{{index .Config.Labels "lab.files"}}' lab/compose-java 2>/dev/null) == "$sources" ]]; then return; fi
  root=$(mktemp -d)
  chmod 755 "$root"
  assemble "$root"
  tar -C "$root" -c . | docker import --change 'ENV PATH=/usr/local/bin:/usr/bin' - lab/compose-rootfs >/dev/null
  rm -rf "$root"
  for name in postgres server admin-tools java; do
    docker build -q --target "$name" --label "lab.files=$sources" -t "lab/compose-$name" "$here" >/dev/null
  done
}

[[ -x $postgres/initdb ]] || die "PostgreSQL is not installed"
"$lab/lib/temporal.sh" >/dev/null
"$lab/lib/temporal.sh" server
locked compose-images install_tools
locked compose-images build
