#!/usr/bin/env bash
# Purpose: measure how long a build takes to observe a cluster that it has installed.
# Usage:   observation-speed.sh apply BUILD      an apply with nothing to do, on three control planes and a worker node
#          observation-speed.sh objects BUILD    the plan of an upgrade, with a tenth of OBJECTS pods and Secrets and with all
# Inputs:  BUILD is a directory with bin/kubeone-client. ROUNDS (default 3), OBJECTS (default 10000); see also settings.sh.
# Effect:  prints one line for each figure and round: its name and its milliseconds. Removes its hosts and files on exit.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

client=$2/bin/kubeone-client
[[ -x $client ]] || die "$client does not exist; build that version with ./mvnw -Dquick package, and name its target/kubeone"
work=$(mktemp -d)
KUBEONE_TEMPORAL=$("$lab/lib/temporal.sh")
export KUBEONE_TEMPORAL PATH=$PATH:${KUBEONE_TEMPORAL%/*} XDG_STATE_HOME=$work/state XDG_CACHE_HOME=$work/cache LAB_PREFIX=bench-
unset TEMPORAL_ADDRESS
trap '"$client" local stop >/dev/null 2>&1; "$lab/lab" down >/dev/null; rm -rf "$work"' EXIT
rounds=${ROUNDS:-3}

run() { # ARGUMENT… of the client
  "$client" "$@" -m "$work/kubeone.yaml" </dev/null >"$work/output" 2>&1 || die "$* failed: $(tail -n 20 "$work/output")"
}

milliseconds() { # COMMAND…
  local start=${EPOCHREALTIME/[.,]/}
  "$@"
  echo $(((${EPOCHREALTIME/[.,]/} - start) / 1000))
}

install() { # CONTROL_PLANES VERSION
  "$lab/lab" up "$1" 1 >/dev/null
  LAB_KUBERNETES=$2 "$lab/lab" manifest bench >"$work/kubeone.yaml"
  run apply -y
  docker exec bench-cp-1 kubectl --kubeconfig /etc/kubernetes/admin.conf wait --for=condition=Ready pods --all -A --timeout=180s >/dev/null
  until_true 300 "the client's class data archive" compgen -G "$XDG_CACHE_HOME/kubeone/cds/*.jsa"
}

# The processor time of the SSH sessions of a control plane that does not carry the tunnel to the API.
ssh_microseconds() {
  docker exec bench-cp-2 sh -c 'cat /sys/fs/cgroup/unified/user.slice/cpu.stat 2>/dev/null || cat /sys/fs/cgroup/user.slice/cpu.stat' |
    sed -n 's/^usage_usec //p'
}

empty_apply() {
  run apply -y
  grep -qi 'nothing to do' "$work/output" || die "the apply had something to do: $(cat "$work/output")"
}

# create FIRST LAST: Secrets of 4 KB, and pods of about 3 KB that no scheduler handles
create() {
  local filler
  printf -v filler '%01000d' 0
  jq -nr --argjson first "$1" --argjson last "$2" --arg filler "$filler" '
    range($first; $last + 1) | {name: "n\(.)", labels: {app: "app\(. % 100)"}, annotations: {filler: $filler}} as $metadata
    | ["secrets", {metadata: $metadata, stringData: {key: ($filler * 2)}}],
      ["pods", {metadata: $metadata, spec: {schedulerName: "none", containers: [{name: "app", image: "app"}]}}]
    | "next", "url = https://127.0.0.1:6443/api/v1/namespaces/default/\(.[0])", "json = \(.[1] | tojson | tojson)",
      "fail", "output = /dev/null", "cacert = /etc/kubernetes/pki/ca.crt", "cert = /run/admin.pem"' | tail -n +2 |
    docker exec -i bench-cp-1 sh -c 'umask 077
      sed -n "s/^ *client-[a-z]*-data: //p" /etc/kubernetes/super-admin.conf | base64 -d >/run/admin.pem
      curl --no-progress-meter --fail-early --parallel --config -'
}

case $1 in
  apply)
    install 3 1.34.3
    for _ in 1 2 3; do empty_apply; done
    for ((round = 0; round < rounds; round++)); do
      before=$(ssh_microseconds)
      took=$(milliseconds empty_apply)
      printf '%s\t%s\n' apply "$took" host-cpu $((($(ssh_microseconds) - before) / 1000))
    done
    ;;
  objects)
    install 1 1.33.4
    sed -i 's/kubernetes: 1.33.4/kubernetes: 1.34.3/' "$work/kubeone.yaml"
    created=0
    for count in $((${OBJECTS:-10000} / 10)) "${OBJECTS:-10000}"; do
      create $((created + 1)) "$count"
      created=$count
      run plan --upgrade
      for ((round = 0; round < rounds; round++)); do
        took=$(milliseconds run plan --upgrade)
        printf '%s\t%s\n' "$count" "$took"
      done
      worker=$(sed -n 's/^pid=//p' "$XDG_STATE_HOME/kubeone/worker.properties")
      awk -v count="$count" '$1 == "VmHWM:" {printf "peak memory of the worker with %d pods and Secrets: %d MiB\n", count, $2 / 1024}' \
        "/proc/$worker/status" >&2
    done
    ;;
  *) die "usage: observation-speed.sh apply|objects BUILD" ;;
esac
