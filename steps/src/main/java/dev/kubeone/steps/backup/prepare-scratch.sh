#!/usr/bin/env bash
# Purpose: create the directory in which a backup is verified, and remove those of interrupted verifications.
# Inputs:  NAME   the directory's name
#          BYTES  the size of the snapshot
# Effect:  an empty directory that only root can read

umask 077
scratch=$(scratch_directory)
scratch_root=${scratch%/*}
if [[ ! -s /etc/kubernetes/manifests/etcd.yaml ]]; then
  fail "the host has no etcd manifest, so its etcd image is unknown" "repair the control plane: kubeone-client apply"
fi
mkdir -p "$scratch_root"
while read -r old; do
  remove_scratch "$old"
done < <(find "$scratch_root" -mindepth 1 -maxdepth 1 -mmin +120 -printf '%f\n')

# The snapshot, its restored copy and the write-ahead log must stay above the kubelet's eviction threshold of 10 %.
read -r total free < <(df -Pk "$scratch_root" | awk 'NR == 2 { print $2, $4 }')
needed=$((2 * BYTES / 1024 + 200000))
if ((free < needed || (free > total / 10 && free - needed < total / 10))); then
  fail "$scratch_root has $((free / 1024)) MiB free, and the verification needs $((needed / 1024)) MiB plus 10 % of the disk" \
    "free disk space on the host"
fi
mkdir -p "$scratch"
