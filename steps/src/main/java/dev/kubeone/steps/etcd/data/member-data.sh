#!/usr/bin/env bash
# Purpose: describe this host's etcd member, from its files if it does not respond, and query the members that it knows.
# Inputs:  none
# Effect:  none; prints NAME=VALUE lines

# shellcheck disable=SC2154 # bytes is set by etcd/etcd-store.sh
print_index() {
  local at
  if [[ $(text "$1" "$2") != consistent_index ]]; then return 0; fi
  n=0
  for ((at = $1 + $2; at < $1 + $2 + 8; at++)); do n=$((n * 256 + bytes[at])); done
  echo "$n"
}

print_if_meta() {
  if (($2 != 4)) || [[ $(text "$1" "$2") != meta ]]; then return 0; fi
  number $(($1 + $2)) 8
  if ((n == 0)); then visit $(($1 + $2 + 16)) 0 print_index; else visit_page "$n" 0 print_index; fi
}

# shellcheck disable=SC2034 # deadline is read by etcd/etcd-store.sh
from_files() {
  local deadline=$((SECONDS + 20)) index logs=(/var/lib/etcd/member/wal/*.wal)
  if [[ ! -s ${logs[-1]} ]]; then
    echo "problem=etcd does not respond and has no write-ahead log"
  elif index=$(each_bucket print_if_meta) && [[ -n $index ]] && members=$(stored_members 5); then
    echo "index=$index"
    echo "stored=[$(paste -sd , <<<"$members")]"
    echo "wal=$(od -An -v -t x1 -N 96 "${logs[-1]}" | tr -d ' \n')"
  else
    echo "problem=etcd does not respond and its database file is unreadable"
  fi
}

echo "generation=$(cat "$KUBEONE_STATE/etcd-generation" 2>/dev/null || echo 0)"
echo "name=$(flag_of etcd name '')"
echo "peerUrl=$(flag_of etcd initial-advertise-peer-urls '')"
if [[ ! -d /var/lib/etcd/member ]]; then exit 0; fi

members=
if status=$(ask_etcd /v3/maintenance/status -f -d '{}') && members=$(ask_etcd /v3/cluster/member/list -f -d '{}'); then
  echo "status=$status"
  echo "members=$members"
else
  from_files
fi

# Members on hosts that are unreachable over SSH may still have quorum.
pki=/etc/kubernetes/pki/etcd
while read -r url; do
  if status=$(curl -fs --noproxy '*' --max-time 3 --cacert $pki/ca.crt --cert $pki/healthcheck-client.crt \
    --key $pki/healthcheck-client.key -d '{}' "$url/v3/maintenance/status"); then echo "peer=$status"; fi &
done < <(grep -oE 'https://[^"]+:2379' <<<"$members" || true)
wait
