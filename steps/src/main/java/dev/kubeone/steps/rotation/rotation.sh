#!/usr/bin/env bash
# Purpose: the location of an open rotation on a control plane.
# Inputs:  none
# Effect:  none by itself

# state: the credential and the state. published: when the cluster last received a changed credential, in epoch seconds.
# old, trusted, switched and new: the files of each KeySet, with paths as in /etc/kubernetes/pki.
rotation=/etc/kubernetes/pki/kubeone/rotation

require_rotation() {
  if [[ ! -s $rotation/state ]]; then
    fail --decision "$rotation is missing" "cancel this run and start it again; the files are copied from another control plane"
  fi
}
