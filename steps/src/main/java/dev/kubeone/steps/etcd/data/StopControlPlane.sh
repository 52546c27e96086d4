#!/usr/bin/env bash
# Purpose: stop the kubelet and the control plane on this host. Other pods keep running.
# Inputs:  NODE            the node name
#          UNLESS_QUORUM   true: fail instead if this host's etcd member has a leader
# Effect:  the kubelet is stopped and disabled; etcd, the API server and the controllers have exited

if [[ $UNLESS_QUORUM == true ]] && etcd_has_leader; then
  fail --decision "etcd has regained quorum since the plan was created" "cancel this run, then check the members: kubeone-client etcd status"
fi
stop_control_plane "$NODE"
changed "control plane stopped"
