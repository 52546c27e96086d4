#!/usr/bin/env bash
# Purpose: apply the file modes and ownership of the CIS benchmark.
# Inputs:  CONTROL_PLANE   "true" on a control plane host
# Effect:  only root can read the kubelet's unit and configuration; the system user etcd exists and owns /var/lib/etcd

restrict_modes
if [[ $CONTROL_PLANE != true ]]; then exit 0; fi
if ! getent group etcd >/dev/null; then groupadd --system etcd; fi
if ! getent passwd etcd >/dev/null; then
  useradd --system --gid etcd --no-create-home --home-dir /nonexistent --shell /usr/sbin/nologin etcd
  changed "user etcd created"
fi
if [[ $(stat -Lc %U:%G /var/lib/etcd) != etcd:etcd ]]; then
  chown etcd:etcd /var/lib/etcd
  changed "owner of /var/lib/etcd"
fi
