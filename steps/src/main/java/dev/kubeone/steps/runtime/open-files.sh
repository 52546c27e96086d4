#!/usr/bin/env bash
# Purpose: first part of InstallContainerd: set how many files a container may open. Containers inherit the limit of containerd,
#          whose unit has none from 2.0 on, which leaves systemd's 1,024.
# Inputs:  REPLACES_RUNTIME   optional: the node's containerd is about to be replaced, and its limit must stay
# Effect:  a drop-in that sorts before the user's own ones; none on other nodes

limits=/etc/systemd/system/containerd.service.d/00-kubeone-limits.conf
open_files=
if [[ ! -e /etc/kubernetes/kubelet.conf ]]; then
  open_files=1048576
elif [[ -n ${REPLACES_RUNTIME:-} ]]; then
  open_files=$(systemctl show -p LimitNOFILESoft --value containerd):$(systemctl show -p LimitNOFILE --value containerd)
fi
if [[ -n $open_files ]]; then
  # After an interrupted attempt, the unit is already that of the new package.
  if [[ ! -e $limits ]]; then
    touch "$KUBEONE_STATE/restart-containerd"
    write_file "$limits" 0644 $'# Written by kubeone.\n[Service]\nLimitNOFILE='"$open_files"$'\n'
  fi
  systemctl daemon-reload
fi
