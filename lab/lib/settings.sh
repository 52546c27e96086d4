# shellcheck shell=bash
# Purpose: settings and functions shared by all lab scripts.
# Inputs:  LAB_CACHE          directory for the mirror, keys and state (default /var/cache/kubeone-lab)
#          LAB_NETWORK        name of the Docker network               (default lab)
#          LAB_SUBNET         subnet of the network, a /24             (default 172.30.0.0/24)
#          LAB_SYSTEMS        systems for new hosts, assigned in turn: bookworm, trixie, jammy, noble, dnf, uutils (default bookworm)
#          LAB_CLOUD_IMAGE    image for hosts with cloud-init          (default lab/host:bookworm-cloud)
#          LAB_HTTP_PORT      port of the file server                  (default 8880)
#          LAB_REGISTRY_PORT  port of the image registry               (default 5000)
#          LAB_CLOUD_PORT     port of the cloud emulator               (default 8890)
# Effect:  none; defines variables and functions. ./quickstart sources it with Bash 3.2 on macOS.
# shellcheck disable=SC2034 # used by the scripts that source this file

lab=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cache=${LAB_CACHE:-/var/cache/kubeone-lab}
network=${LAB_NETWORK:-lab}
subnet=${LAB_SUBNET:-172.30.0.0/24}
subnet_prefix=${subnet%.*}
read -ra systems <<<"${LAB_SYSTEMS:-bookworm}"
cloud_image=${LAB_CLOUD_IMAGE:-lab/host:bookworm-cloud}
http_port=${LAB_HTTP_PORT:-8880}
registry_port=${LAB_REGISTRY_PORT:-5000}
cloud_port=${LAB_CLOUD_PORT:-8890}
key=$cache/ssh/id_ed25519
state=$cache/run
# The default subnet of Services, and the one to which a test grows the default subnet of pods.
cluster_subnets=(10.96.0.0/12 10.240.0.0/13)
suite=bookworm
default_versions=(v1.33.4 v1.34.3)
# The nightly chains use the README's release and the newest one.
readme_version=v1.36.3
newest_version=v1.37.2
# The rescue test starts at the first of these and passes through the others.
old_versions=(v1.30.3 v1.31.4 v1.32.3)
# The releases between the default ones and the README's, through which the rescue test passes.
between_versions=(v1.35.4)
export DOCKER_BUILDKIT=0

say() { printf '%s\n' "$*"; }

die() {
  printf 'lab: %s\n' "$@" >&2
  exit 1
}

ipv6_of() { say "fd00:1ab::${1##*.}"; } # IPV4_ADDRESS

on_linux() { [[ $(uname -s) == Linux ]]; }

# alive NAME: succeeds if the lab's background process NAME is running.
alive() {
  [[ -s $state/$1.pid ]] && kill -0 "$(<"$state/$1.pid")" 2>/dev/null
}

# start_process NAME COMMAND…: starts a background process, with its PID in NAME.pid and its output in NAME.log.
start_process() {
  local name=$1
  shift
  if alive "$name"; then return; fi
  mkdir -p "$state"
  setsid "$@" >>"$state/$name.log" 2>&1 </dev/null 9>&- &
  echo $! >"$state/$name.pid"
}

stop_process() { # NAME [SIGNAL]
  local pid
  if alive "$1"; then
    pid=$(<"$state/$1.pid")
    kill -s "${2:-TERM}" "$pid"
    for _ in {1..100}; do
      if ! kill -0 "$pid" 2>/dev/null; then break; fi
      sleep 0.1
    done
  fi
  rm -f "$state/$1.pid"
}

# until_true SECONDS WHAT COMMAND…: waits for the command to succeed, and fails on timeout.
until_true() {
  local deadline=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    if ((SECONDS >= deadline)); then
      printf 'lab: timed out waiting for %s\n' "$what" >&2
      return 1
    fi
    sleep 0.2
  done
}

# locked NAME COMMAND…: runs the command under a machine-wide lock, and prints a message if it has to wait.
locked() {
  local name=$1
  shift
  mkdir -p "$state"
  (
    if ! flock -n 9; then
      say "waiting for another lab command to release the $name lock"
      flock 9
    fi
    "$@"
  ) 9>"$state/$name.lock"
}

well_known_names() {
  grep -vE '^(#|$)' "$lab/lib/well-known-names.txt"
}

# containers_of PREFIX: prints the names of this lab's hosts and load balancers with the given prefix label.
containers_of() {
  docker ps -a --filter network="$network" --filter "label=lab.prefix=$1" --format '{{.Names}}' | sort -V
}

# end_hosts DOCKER_COMMAND NAME…: runs "kill", "stop" or "rm -f -v" on hosts. runc freezes a pod's cgroup for a moment while it
# changes it. If the host dies in that moment, cgroup v1 keeps those processes from dying, and so the host, until they are thawed.
end_hosts() {
  local words ids id job file
  read -ra words <<<"$1"
  shift
  ids=$(docker inspect -f '{{.Id}}' "$@" 2>/dev/null) || true # the command decides whether a missing host is an error
  docker "${words[@]}" "$@" >/dev/null &
  job=$!
  while sleep 0.2 && kill -0 "$job" 2>/dev/null; do
    for id in $ids; do
      # Cgroups disappear while their host stops.
      grep -rlsE --include=freezer.state 'FROZEN|FREEZING' "/sys/fs/cgroup/freezer/docker/$id" |
        while read -r file; do echo THAWED 2>/dev/null >"$file"; done || true
    done
  done
  wait "$job"
}
