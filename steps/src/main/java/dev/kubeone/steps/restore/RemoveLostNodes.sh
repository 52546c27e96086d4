#!/usr/bin/env bash
# Purpose: delete the Nodes of lost hosts from the restored data, before an API server or kubelet sees them. A new host with
#          the same name would inherit the old addresses, and kubeadm would look for etcd on the old control planes.
# Inputs:  WORK        the work directory, with the restored data of a single member
#          NAME        the member's name
#          LOST        the names of the Nodes to delete, separated by spaces
# Effect:  they are deleted, and listed in WORK/lost-nodes

encoded() { printf '%s' "$1" | base64 -w0; }
# below <prefix ending in a slash>: the JSON fields that select all keys with that prefix
below() { printf '"key":"%s","range_end":"%s"' "$(encoded "$1")" "$(encoded "${1%/}0")"; }
delete() { ask_scratch /v3/kv/deleterange "{\"key\":\"$(encoded "$1")\"}" >/dev/null; }

# shellcheck disable=SC2153 # an input
start_scratch "$NAME" || fail "etcd does not start on the restored data: $(scratch_error)" "retry, or cancel and restore another backup"
clear_alarms ask_scratch $((1 << 31))
touch "$WORK/lost-nodes"
for node in ${LOST:-}; do
  echo "$node" >>"$WORK/lost-nodes"
  for component in etcd kube-apiserver kube-controller-manager kube-scheduler; do delete "/registry/pods/kube-system/$component-$node"; done
  for resource in leases/kube-node-lease csinodes minions; do delete "/registry/$resource/$node"; done
  changed "Node $node deleted"
done

# The old API servers' addresses, and the leases that the new controllers would wait for.
ask_scratch /v3/kv/deleterange "{$(below /registry/masterleases/)}" >/dev/null
for component in kube-controller-manager kube-scheduler; do delete "/registry/leases/kube-system/$component"; done
stop_scratch
