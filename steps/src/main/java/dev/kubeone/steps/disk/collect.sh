#!/usr/bin/env bash
# Purpose: collects free space and mount options of the filesystems that a node uses.
# Inputs:  none
# Family:  package_programs   optional: prints the directory in which the package manager runs scripts
# Effect:  none

# Images and volumes can be on separate filesystems. Report the one with the least free space.
free=
while read -r _ _ _ available _; do
  if [[ $available == [0-9]* && (-z $free || $available -lt $free) ]]; then free=$available; fi
done < <(df -Pm /var /var/lib/containerd /var/lib/kubelet 2>/dev/null || true)
say machine.freeDiskMb "$free"

for directory in /etc /run /tmp /var/lib /var/lib/{containerd,etcd,kubelet} /var/log; do
  if [[ -d $directory && ! -w $directory ]]; then fact readOnly "$(findmnt -nfo TARGET -T "$directory")"; fi
done

if is_node; then
  # The kubelet reports disk pressure only for nodefs and imagefs.
  while read -r _ _ _ free _ mount; do
    if [[ $free == [0-9]* ]] && ((free < 1024)); then fact full "$mount" "$free KB"; fi
  done < <(df -Pk /run /tmp /etc /var/log /var/lib/{containerd,kubelet,etcd} 2>/dev/null || true)
  exit 0
fi

# The kubelet's default evictionHard: imagefs.available and imagefs.inodesFree. A filesystem with dynamic inodes reports none.
thresholds=$'space -P 15\ninodes -Pi 5'
# The flag replaces all default thresholds.
if grep -qsE '^[^#;]*--eviction-hard' /etc/{default,sysconfig}/kubelet /etc/systemd/system/{kubelet.,}service.d/*.conf \
  /usr/lib/systemd/system/{kubelet.,}service.d/*.conf; then thresholds=; fi
directory=/var/lib/containerd
if [[ ! -e $directory ]]; then directory=/var; fi
while read -r what option least && [[ -n $what ]]; do
  if { read -r _ && read -r _ size _ free _ mount; } < <(df "$option" "$directory" 2>/dev/null) &&
    [[ $size == [1-9]* ]] && ((free * 100 / size < least)); then
    fact belowEviction "$mount" "$((free * 100 / size))% of its $what"
  fi
done <<<"$thresholds"

directories=(/opt)
if declare -F package_programs >/dev/null; then directories+=("$(package_programs)"); fi
for directory in "${directories[@]}"; do
  if [[ -d $directory ]] && read -r mount options < <(findmnt -nfo TARGET,OPTIONS -T "$directory" 2>/dev/null) &&
    [[ ,$options, == *,noexec,* ]]; then
    fact noExec "$directory" "$mount"
  fi
done
