#!/usr/bin/env bash
# Purpose: measure the client's response time for `--help`, and for `status` of a run on the local server.
# Inputs:  ROUNDS (default 9); JAVA_HOME or PATH. Requires target/kubeone and an idle machine.
# Effect:  prints the median wall time and CPU time of each command, with a cold and a warm cache. Removes its server,
#          worker and files on exit.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

client=$lab/../target/kubeone/bin/kubeone-client
work=$(mktemp -d)
programs=${XDG_CACHE_HOME:-$HOME/.cache}/kubeone/bin
export XDG_STATE_HOME=$work/state XDG_CACHE_HOME=$work/cache KUBEONE_HOSTS=simulated KUBEONE_SIMULATION_SPEED=50
unset TEMPORAL_ADDRESS
trap '"$client" local stop >/dev/null 2>&1; rm -rf "$work"' EXIT
TIMEFORMAT='%R %U %S'

archive_ready() {
  compgen -G "$XDG_CACHE_HOME/kubeone/cds/*.jsa" && ! compgen -G "$XDG_CACHE_HOME/kubeone/cds/*.lock"
}

# median CACHE WHAT COMMAND…: prints the round with the median wall time.
median() {
  local where=$1 what=$2 round
  shift 2
  for ((round = 0; round < ${ROUNDS:-9}; round++)); do
    { time XDG_CACHE_HOME=$where "$client" "$@" >/dev/null 2>&1; } 2>&1
  done | sort -n | awk -v what="$what" '{wall[NR] = $1; busy[NR] = $2 + $3}
    END {m = int((NR + 1) / 2); printf "%-28s %5.2f s wall, %5.2f s CPU\n", what, wall[m], busy[m]}'
}

mkdir -p "$XDG_CACHE_HOME/kubeone"
if [[ -d $programs ]]; then ln -s "$programs" "$XDG_CACHE_HOME/kubeone/bin"; fi
"$client" config print | sed 's/external: {}/flannel: {}/' >"$work/kubeone.yaml"
"$client" start-install -y -m "$work/kubeone.yaml" </dev/null >"$work/install.log" 2>&1 || {
  tail -n 5 "$work/install.log" >&2
  die "the simulated install failed, so there is no run to query"
}
cluster=$("$client" list -o json | jq -r '.[0].cluster')
until_true 120 "the class data sharing archive" archive_ready

# A cache directory under /dev/null cannot be created, so nothing is read from or written to the cache.
median /dev/null "--help, first use" --help
median /dev/null "status, first use" status "$cluster"
median "$XDG_CACHE_HOME" "--help" --help
median "$XDG_CACHE_HOME" "status" status "$cluster"
