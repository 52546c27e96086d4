# shellcheck shell=bash
# Purpose: functions for benchmarks that use local mode with simulated hosts.
# Inputs:  variables of settings.sh, which the caller has sourced
# Effect:  creates the directory in $work. On exit, stops the servers and workers of its installations, and removes it.
# shellcheck disable=SC2154,SC2034 # shared with the caller
set -euo pipefail

work=$(mktemp -d)
temporal=${KUBEONE_TEMPORAL:-$("$lab/lib/temporal.sh")}
export PATH=${temporal%/*}:$PATH KUBEONE_HOSTS=simulated KUBEONE_SIMULATION_SPEED=1000 XDG_CACHE_HOME=$work/cache
unset TEMPORAL_ADDRESS
declare -A clients=()

# enter NAME [BUILD]: switches to the installation of that name, which uses this checkout's build unless it was given another.
enter() {
  clients[$1]=${clients[$1]:-${2:-$lab/../target/kubeone}/bin/kubeone-client}
  client=${clients[$1]}
  [[ -x $client ]] || die "$client does not exist; build it with ./mvnw -Dquick package"
  mkdir -p "$work/$1"
  cd "$work/$1"
  export XDG_STATE_HOME=$PWD/state XDG_CONFIG_HOME=$PWD/config
}

stop_all() {
  local name
  for name in "${!clients[@]}"; do
    enter "$name"
    run local stop
  done
  rm -rf "$work"
}
trap stop_all EXIT

run() { # ARGUMENT… of the client
  "$client" "$@" </dev/null >output 2>&1 || die "$* failed: $(tail -n 20 output)"
}

# measure ARGUMENT… of the client: sets $elapsed and $cpu, in milliseconds
measure() {
  local TIMEFORMAT='%3R %3U %3S' user system
  { time run "$@" 2>&3; } 3>&2 2>time.txt
  read -r elapsed user system < <(tr -d ., <time.txt)
  elapsed=$((10#$elapsed)) cpu=$((10#$user + 10#$system))
}

archives_ready() { compgen -G "$XDG_CACHE_HOME/kubeone/cds/*.jsa" && ! compgen -G "$XDG_CACHE_HOME/kubeone/cds/*.lock"; }
await_archives() { until_true 300 "the client's class data archive" archives_ready; }

# manifest NAME NETWORK HOSTS: the first three hosts are control planes. NETWORK, from 1 to 255, makes addresses and names distinct.
manifest() {
  local n
  cat <<YAML
apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: $1
versions: {kubernetes: 1.34.4}
cloudProvider: {none: {}}
clusterNetwork: {podSubnet: 172.16.0.0/14, serviceSubnet: 172.20.0.0/16, cni: {flannel: {}}}
apiEndpoint: {host: $1.example.com}
controlPlane:
  hosts:
YAML
  for ((n = 0; n < $3; n++)); do
    if ((n == 3)); then printf 'staticWorkers:\n  hosts:\n'; fi
    echo "    - {publicAddress: 10.$2.$((n / 250)).$((n % 250 + 1)), hostname: h-$2-$n, sshUsername: root, sshPrivateKeyFile: /key}"
  done
}

# add_runs COUNT: copies the newest cluster run in the server's index, one for every ten minutes before it. Running them would take hours.
add_runs() {
  run local stop
  python3 "$lab/lib/add-runs.py" "$XDG_STATE_HOME/kubeone/temporal.db" "$1"
  run local start
}
