#!/usr/bin/env bash
# Purpose: measure the client's response time for `--help`, and for `status` of a run on the local server.
# Inputs:  JAVA_HOME or PATH. Requires target/kubeone and an idle machine.
# Effect:  prints 15 lines for each command: its name, its milliseconds and those of a JVM that runs an empty main method.
#          Removes its server, worker and files on exit.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

client=$lab/../target/kubeone/bin/kubeone-client
work=$(mktemp -d)
programs=${XDG_CACHE_HOME:-$HOME/.cache}/kubeone/bin
export XDG_STATE_HOME=$work/state XDG_CACHE_HOME=$work/cache KUBEONE_HOSTS=simulated KUBEONE_SIMULATION_SPEED=50
unset TEMPORAL_ADDRESS
trap '"$client" local stop >/dev/null 2>&1; rm -rf "$work"' EXIT
jdk=${JAVA_HOME:+$JAVA_HOME/bin/}

archive_ready() {
  compgen -G "$XDG_CACHE_HOME/kubeone/cds/*.jsa" && ! compgen -G "$XDG_CACHE_HOME/kubeone/cds/*.lock"
}

milliseconds() { # COMMAND…
  local start=${EPOCHREALTIME/[.,]/}
  "$@" >/dev/null || die "$* failed"
  echo $(((${EPOCHREALTIME/[.,]/} - start) / 1000))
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

echo 'class Empty { public static void main(String[] arguments) {} }' >"$work/Empty.java"
"${jdk}javac" "$work/Empty.java"
for _ in {1..15}; do
  bare=$(milliseconds "${jdk}java" -cp "$work" Empty)
  help=$(milliseconds "$client" --help)
  status=$(milliseconds "$client" status "$cluster")
  printf '%s\t%s\t%s\n' help "$help" "$bare" status "$status" "$bare"
done
