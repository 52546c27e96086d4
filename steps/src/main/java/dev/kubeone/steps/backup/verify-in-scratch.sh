#!/usr/bin/env bash
# Purpose: restore a snapshot into a scratch etcd and read it. It has its own network namespace, so nothing else reaches it.
# Inputs:  NAME      the directory that contains snapshot.db
#          REVISION  the revision of the snapshot
# Effect:  deletes the snapshot; prints rejected=, or revision=, keys=, namespaces=, liveKeys= and caHash=

scratch=$(scratch_directory)
image=$(etcd_image)
tool() { # IMAGE SUFFIX COMMAND…
  timeout 1500 ctr -n k8s.io run --rm --mount "type=bind,src=$scratch,dst=/scratch,options=rbind:rw" "$1" \
    "$NAME-$2" "${@:3}"
}
number() { sed -nE "s/.*\"$1\":\"([0-9]+)\".*/\1/p"; }
last_line() { grep -v 'level=warning' "$1" | tail -n 1 | cut -c 1-300; }

find_snapshot_tool "$image"
# shellcheck disable=SC2154 # of etcd/snapshot-tool.sh
if ! tool "$tool_image" restore "$tool_name" snapshot restore /scratch/snapshot.db --data-dir /scratch/data >"$scratch/log" 2>&1; then
  if grep -qE 'expected sha256|missing hash|invalid database|checksum error' "$scratch/log"; then
    printf 'rejected=%s\n' "$(last_line "$scratch/log")"
    exit 0
  fi
  fail "etcdutl could not restore the snapshot: $(last_line "$scratch/log")" "check containerd and the disk on the host"
fi
rm -f "$scratch/snapshot.db"

tool "$image" etcd etcd --data-dir /scratch/data --quota-backend-bytes -1 --listen-client-urls http://127.0.0.1:2379 \
  --advertise-client-urls http://127.0.0.1:2379 --listen-peer-urls http://127.0.0.1:2380 >"$scratch/log" 2>&1 </dev/null &
runner=$!
ask_scratch() { # PATH [CURL ARGUMENTS…]
  nsenter -t "$pid" -n curl -sS --noproxy '*' --max-time 120 "${@:2}" "http://127.0.0.1:2379$1"
}
started_or_exited() {
  kill -0 "$runner" || return 0
  pid=$(ctr -n k8s.io tasks list 2>/dev/null | awk -v name="$NAME-etcd" '$1 == name && $3 == "RUNNING" { print $2 }')
  # A snapshot includes the cluster's alarms.
  [[ -n $pid ]] && health=$(ask_scratch '/health?exclude=NOSPACE') && [[ $health == *'"health":"true"'* || $health == *CORRUPT* ]]
}
if ! wait_until 600 "the scratch etcd to start" started_or_exited || ! kill -0 "$runner" 2>/dev/null; then
  fail "the scratch etcd did not start: $(last_line "$scratch/log")" "check the memory and the disk on the host"
fi
if [[ $health == *CORRUPT* ]]; then
  fail "the snapshot was taken during a CORRUPT alarm, so etcd refuses to read it" "verify an earlier backup"
fi

# All keys, and those under /registry/namespaces/.
all='"key":"AA==","range_end":"AA==","count_only":true'
namespaces='"key":"L3JlZ2lzdHJ5L25hbWVzcGFjZXMv","range_end":"L3JlZ2lzdHJ5L25hbWVzcGFjZXMw","count_only":true'
current=$(ask_scratch /v3/kv/range -d "{$all}")
printf 'revision=%s\n' "$(number revision <<<"$current")"
printf 'namespaces=%s\n' "$(ask_scratch /v3/kv/range -d "{$namespaces}" | number count)"
keys=$(ask_scratch /v3/kv/range -d "{$all,\"revision\":\"$REVISION\"}" | number count)
printf 'keys=%s\n' "${keys:-$(number count <<<"$current")}"

# The cluster can be asked about that revision only until it is compacted.
if [[ -n $keys && -s /etc/kubernetes/pki/ca.crt ]]; then
  read -r digest _ < <(sed -n '/^-----BEGIN/,/^-----END/p' /etc/kubernetes/pki/ca.crt | sha256sum)
  printf 'caHash=%s\n' "$digest"
  printf 'liveKeys=%s\n' "$(ask_etcd /v3/kv/range -d "{$all,\"revision\":\"$REVISION\"}" 2>/dev/null | number count || true)"
fi
remove_scratch "$NAME"
