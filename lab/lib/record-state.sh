#!/usr/bin/env bash
# Purpose: record the state directory of a release in local mode, as a fixture for StoredStateIT. It has Temporal's database, the
#          keys, a finished install, a schedule, an etcd snapshot, and an upgrade that is parked by an injected fault.
# Usage:   record-state.sh CLIENT ARCHIVE     CLIENT is the release's bin/kubeone-client
# Inputs:  the manifest and addons in lab/src/test/resources/stored-state
# Effect:  writes ARCHIVE. Runs as root, in a namespace with a neutral host name.
set -euo pipefail

if (($# != 2)); then
  sed -n 4p "$0" >&2
  exit 2
fi
if [[ $(hostname) != recorder ]]; then exec unshare --uts bash -c 'hostname recorder && exec "$@"' - "$0" "$@"; fi

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
client=$(readlink -f "$1")
archive=$(readlink -f "$2")
temporal=$("$here/temporal.sh" | tail -n 1)
work=$(mktemp -d /tmp/stored-state.XXXXXX)
state=$work/kubeone
export PATH=${temporal%/*}:$PATH HOSTNAME=recorder XDG_STATE_HOME=$work XDG_CONFIG_HOME=$work/config
export KUBEONE_OFFLINE=1 KUBEONE_HOSTS=simulated KUBEONE_SIMULATION_SPEED=100
trap '"$client" local stop; rm -rf "$work"' EXIT
cd "$work"
cp -r "$here"/../src/test/resources/stored-state/{kubeone.yaml,addons} .
# Large enough for the payload store.
printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: large, namespace: default}\ndata: {text: x%s}\n' \
  "$(seq 60000 | tr '\n' -)" >addons/large.yaml

"$client" local start
# The server would otherwise delete the finished run when a test starts it.
"$temporal" operator namespace update --namespace default --retention 876000h \
  --address "$("$client" local status | grep -oE '127\.0\.0\.1:[0-9]+' | head -n 1)"
# The server caches namespaces. The next command starts it again.
"$client" local stop

"$client" apply -y
sed -i 's/kubernetes: .*/kubernetes: 1.34.4/' kubeone.yaml
mkdir -p "$state/simulated/faults"
echo 'failing: {KubeadmUpgradeApply: {}}' >"$state/simulated/faults/cp-1.yaml"
"$client" start-upgrade -y || (($? == 23))
"$client" schedule create --every 36500d --fix labels
"$client" local stop

tar -C "$work" --exclude='*.log' --exclude=faults --owner=0 --group=0 --numeric-owner -czf "$archive" kubeone kubeone.yaml addons
