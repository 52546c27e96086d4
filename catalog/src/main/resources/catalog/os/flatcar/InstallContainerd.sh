#!/usr/bin/env bash
# Purpose: use the containerd that Flatcar ships, with the managed configuration.
# Inputs:  none
# Effect:  a drop-in that points containerd at /etc/containerd/config.toml

if write_file /etc/systemd/system/containerd.service.d/10-kubeone.conf 0644 \
  $'[Service]\nEnvironment=CONTAINERD_CONFIG=/etc/containerd/config.toml\nExecStart=\nExecStart=/usr/bin/containerd --config /etc/containerd/config.toml\n'; then
  systemctl daemon-reload
  # containerd exits if the file is missing, so the generic script restarts it after writing the file.
  touch "$KUBEONE_STATE/restart-containerd"
fi
