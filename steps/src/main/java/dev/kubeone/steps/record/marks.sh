#!/usr/bin/env bash
# Purpose: optionally replace one of the cluster's marks on this host, then print all of them. Each is a file with one line.
# Inputs:  FILE       cluster-id, cluster.json or run-lock; "" to only read
#          EXPECTED   the file is replaced only if it still has this content; "" for a missing file
#          WANTED     the new content; "" removes the file
#          CLUSTER    the file is never written on a host of another cluster
#          CREATE     "true" to create the file on a host that belongs to no cluster yet
# Effect:  the file is replaced atomically; prints NAME=VALUE lines
set -euo pipefail
umask 077
state=/var/lib/kubeone

# load <file>: sets "content" without starting a process
load() {
  content=''
  if [[ -f $state/$1 ]]; then IFS= read -r content <"$state/$1" || [[ -e $state/$1 ]]; fi
}

may_write() {
  load cluster
  if [[ -n $content ]]; then [[ $content == "$CLUSTER" ]]; else [[ $CREATE == true || -n $EXPECTED ]]; fi
}

replace() {
  if [[ -z $WANTED ]]; then
    rm -f "$state/$FILE"
    rmdir --ignore-fail-on-non-empty "$state"
  else
    printf '%s\n' "$WANTED" >"$state/$FILE.new"
    sync "$state/$FILE.new"
    mv -f "$state/$FILE.new" "$state/$FILE"
  fi
}

if [[ -n $FILE ]] && may_write; then
  # A reset that has removed the directory since it was read must leave nothing behind.
  if [[ $CREATE == true ]]; then mkdir -p $state; elif [[ ! -d $state ]]; then exit 0; fi
  exec 9<$state
  flock -w 10 9
  load "$FILE"
  # No run takes the lock while the upkeep timer restarts this control plane. See upkeep/renewal.sh.
  if [[ $content == "$EXPECTED" && ! ($FILE == run-lock && $CREATE == true && -e /run/control-plane-upkeep/renewing) ]]; then replace; fi
fi

for name in cluster cluster-id cluster.json run-lock; do
  load "$name"
  printf '%s=%s\n' "$name" "$content"
done
if written=$(stat -c %Y $state/run-lock 2>/dev/null); then
  printf -v now '%(%s)T' -1
  echo "silent=$((now - written))"
fi
if [[ -e /etc/kubernetes/kubelet.conf || -e /etc/kubernetes/admin.conf ]]; then echo node=true; fi
