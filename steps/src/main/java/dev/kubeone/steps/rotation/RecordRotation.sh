#!/usr/bin/env bash
# Purpose: record the progress of a rotation on this control plane.
# Inputs:  CREDENTIAL   ca, service-account-key or encryption-key
#          PROGRESS     a RotationState; published: the cluster has received the current files; or finished
# Effect:  updates the directory of rotation.sh, or removes it with the credential that is no longer used

# shellcheck disable=SC2153,SC2154 # an input, and a variable of rotation.sh
if [[ $PROGRESS == finished ]]; then
  # etcd snapshots do not include the key that decrypts their Secrets.
  if [[ -s $rotation/switched/kubeone/encryption.yaml ]]; then
    mv "$rotation/switched/kubeone/encryption.yaml" "${rotation%/*}/encryption-until-$(date +%s).yaml"
  fi
  if [[ -d $rotation ]]; then changed "rotation finished"; fi
  rm -f "$rotation/state"
  rm -rf "$rotation"
  exit 0
fi

require_rotation
if [[ $PROGRESS == published ]]; then
  write_file "$rotation/published" 0600 "$(date +%s)"$'\n' || true
else
  write_file "$rotation/state" 0600 "$CREDENTIAL $PROGRESS"$'\n' || true
fi
sync -f "$rotation"
