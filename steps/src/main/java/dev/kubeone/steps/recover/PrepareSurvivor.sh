#!/usr/bin/env bash
# Purpose: turn a copy of this host's stopped etcd member into a cluster of one.
# Inputs:  NAME   the member's name
#          WORK   the work directory
# Effect:  WORK/data has the member's data, with all other members removed. The member's own data is unchanged.

member_count() { ask_scratch /v3/cluster/member/list '{}' | grep -o '"ID"' | wc -l; }
other_survivor="cancel this run, then recover from another host (kubeone-client etcd recover --from HOST) or restore a backup"

remove_scratch
rm -rf "${WORK%/*}"
install -d -m 700 "${WORK%/*}" "$WORK" "$WORK/data"
cp -a /var/lib/etcd/member "$WORK/data/" ||
  fail "could not copy /var/lib/etcd/member to $WORK" "free disk space on the host, then retry"

# The cluster ID stays, and the other members are recorded as removed: one that returns is told so, and exits.
# Some releases of etcd leave members behind if the database was ahead of the log. A second pass removes them.
for _ in 1 2 3; do
  # shellcheck disable=SC2153 # an input
  start_scratch "$NAME" --force-new-cluster || fail --decision "etcd does not start on a copy of this member's data: $(scratch_error)" "$other_survivor"
  count=$(member_count)
  stop_scratch
  if ((count == 1)); then
    changed "single-member cluster prepared"
    exit 0
  fi
done
fail --decision "etcd still lists $count members after --force-new-cluster" "$other_survivor"
