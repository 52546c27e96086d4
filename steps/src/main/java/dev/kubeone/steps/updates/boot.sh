#!/usr/bin/env bash
# Purpose: functions for the record of the host's state before a reboot.
# Inputs:  REQUEST   identifies the request that reboots the host
# Effect:  none by itself

boot_record=$KUBEONE_STATE/reboot

boot_id() { cat /proc/sys/kernel/random/boot_id; }

# before_reboot <key>: prints the recorded values, one per line
before_reboot() { if [[ -e $boot_record ]]; then sed -n "s/^$1 //p" "$boot_record"; fi; }

reboot_begun() { [[ $(before_reboot request) == "$REQUEST" ]]; }

# lasting_mounts: prints the mount points of disks and shares, without those of pods, containers, snaps and removable media
lasting_mounts() {
  findmnt -rn -o TARGET,FSTYPE | awk '
    $2 ~ /^(ext[234]|xfs|btrfs|zfs|f2fs|vfat|nfs4?|cifs|ceph)$/ &&
    $1 !~ /^\/(run|snap|media|tmp\/|var\/(snap|lib\/(kubelet|containerd|docker))\/)|\/(pods|plugins)\// {print $1}'
}

record_boot() {
  {
    echo "request $REQUEST"
    echo "boot $(boot_id)"
    echo "kernel $(uname -r)"
    echo "newest $({ uname -r && new_kernels; } | sort -V | tail -n 1)"
    lasting_mounts | sed 's/^/mount /'
  } >"$boot_record.new"
  sync "$boot_record.new"
  mv -f "$boot_record.new" "$boot_record"
  sync "$KUBEONE_STATE"
}
