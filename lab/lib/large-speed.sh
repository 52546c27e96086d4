#!/usr/bin/env bash
# Purpose: measure how the client's commands grow with the age and the size of a simulated installation.
# Usage:   large-speed.sh runs    history, list and status with 13,000 retained runs, and with 50
#          large-speed.sh large   each command once with 500 hosts, 100 clusters, 1,000 backups, 5 MB of addons and 13,000 runs, and
#                                 with a tenth of each. The last command replaces all hosts.
# Inputs:  target/kubeone; see also settings.sh
# Effect:  prints one line for each figure and round: its name, its milliseconds and those of the small installation.
#          Fails if a worker had to be restarted.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"
# shellcheck source=lab/lib/simulated.sh
. "$lab/lib/simulated.sh"

# both FIGURE ARGUMENT… of the client
both() {
  local size figures=()
  for size in large small; do
    enter "$size"
    measure "${@:2}"
    if grep 'is not running' output >&2; then die "${*:2} had to restart a process of the $size installation"; fi
    figures+=("$elapsed")
  done
  printf '%s\t%s\t%s\n' "$1" "${figures[@]}"
}

# In batches of one, the gates of a replacement would take an hour.
settings() { printf '%s\n' 'addons: {path: addons}' 'upgrade: {maxUnavailable: 25%}'; }

# write_inputs TENTHS of the large installation
write_inputs() {
  local n filler
  printf -v filler '%010000d' 0
  mkdir -p addons fleet
  for ((n = 0; n < 50 * $1; n++)); do
    echo "{apiVersion: v1, kind: ConfigMap, metadata: {name: n$n, namespace: default}, data: {text: x$filler}}" >"addons/n$n.yaml"
  done
  { manifest prod 1 $((50 * $1)) && settings; } >kubeone.yaml
  { manifest prod 2 $((50 * $1)) && settings; } >replaced.yaml
  printf '%s\n' 'apiVersion: kubeone.k8c.io/v1beta2' 'kind: KubeOneFleet' 'name: all' 'waves:' '  - name: all' '    concurrency: 10' '    clusters:' >fleet.yaml
  for ((n = 1; n < 10 * $1; n++)); do
    manifest "c$n" $((n + 2)) 1 >"fleet/c$n.yaml"
    echo "      - manifest: fleet/c$n.yaml" >>fleet.yaml
  done
}

# add_backups COUNT: older copies of the record of the install's backup. They have no archives.
add_backups() {
  local name record directory=$XDG_STATE_HOME/kubeone/snapshots/_backups/prod
  jq -r --argjson count "$1" 'range($count) as $n | .takenAtMs -= ($n + 1) * 3600000 | .name = "copy-\($n)" | .automatic = false
    | "\(.name) \(tojson)"' "$directory"/*.json >copies
  while read -r name record; do printf '%s' "$record" >"$directory/$name.json"; done <copies
}

runs() {
  local size
  for size in large:13000 small:50; do
    enter "${size%:*}"
    manifest prod 1 4 >kubeone.yaml
    run apply -y
    add_runs $((${size#*:} - 1))
  done
  await_archives
  for _ in 1 2 3 4 5; do
    both history history prod
    both list list
    both status status
  done
}

large() {
  local size command
  for size in large:10 small:1; do
    enter "${size%:*}"
    write_inputs "${size#*:}"
    run local start
  done
  await_archives
  both install apply -y
  both fleet-install fleet apply -y
  for size in large:10 small:1; do
    enter "${size%:*}"
    add_backups $((100 * ${size#*:} - 1))
    add_runs $((1300 * ${size#*:}))
  done
  while read -r command; do
    # shellcheck disable=SC2086 # one word per argument
    both "${command// /_}" $command
  done <<'COMMANDS'
validate
config dump
config images list
addons list
list
status
status prod
status -m kubeone.yaml
history prod
watch prod
kubeconfig prod
plan
apply -y
drift prod
rehearse
certificates list
etcd status
backup create prod
backup list prod
backup verify latest --cluster prod
schedule list
support-bundle
fleet validate
fleet plan
fleet status
COMMANDS
  both replacement apply -y --remove-hosts -m replaced.yaml
}

case ${1:-} in
  runs | large) "$1" ;;
  *) die "usage: large-speed.sh runs|large" ;;
esac
