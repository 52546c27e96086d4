#!/usr/bin/env bash
# Purpose: give the running containerd and kubelet the host's current proxy settings.
# Inputs:  PROXY_ID   identifies the settings; see HostProxy.java
# Effect:  restarts each service that runs with other settings. Containers keep running.

outdated() {
  local id
  id=$(proxy_id "$1") || exit 1
  [[ -n $id && $id != "$PROXY_ID" ]]
}

systemctl daemon-reload
if outdated containerd; then
  unit_does restart containerd
  changed "containerd restarted"
fi
if outdated kubelet; then
  why=$(restart_kubelet)
  if [[ -n $why ]]; then fail "the kubelet did not restart: $why" "check journalctl -u kubelet on the host, then retry"; fi
  changed "kubelet restarted"
fi
