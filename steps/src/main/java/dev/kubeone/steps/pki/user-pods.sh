#!/usr/bin/env bash
# Purpose: a function that restarts the user's static pods that mount credentials, as kube-vip mounts admin.conf.
# Inputs:  none
# Effect:  none by itself

# credential_users: prints their running containers. The UID of a static pod has no dashes.
credential_users() {
  local id running details
  running=$(ctr -n k8s.io tasks list | awk '$3 == "RUNNING" {print $1}')
  for id in $(ctr -n k8s.io containers list -q 'labels."io.cri-containerd.kind"==container,labels."io.kubernetes.pod.uid"~="^[0-9a-f]{32}$"'); do
    if [[ $running != *"$id"* ]]; then continue; fi
    details=$(ctr -n k8s.io containers info "$id") || continue
    if ! grep -qE '"io.kubernetes.container.name": "(etcd|kube-(apiserver|controller-manager|scheduler))"' <<<"$details" &&
      grep -qE '"source": "/etc/kubernetes(/?|/[a-z-]+\.conf|/pki(/[^"]*)?)"' <<<"$details"; then echo "$id"; fi
  done
}

task_ended() { ! ctr -n k8s.io tasks list | grep -E "^$1 .* RUNNING"; }
users_run() { (($(credential_users | wc -l) >= $1)); }

# restart_credential_users: a container keeps the old file if it mounts only that, and most read theirs only at startup.
# Needs kubelet/respawn.sh.
restart_credential_users() {
  local id ids
  mapfile -t ids < <(credential_users)
  if ((${#ids[@]} == 0)); then return 0; fi
  for id in "${ids[@]}"; do
    ctr -n k8s.io tasks kill --signal SIGTERM "$id" || true
    wait_until 10 "the container to exit" task_ended "$id" || ctr -n k8s.io tasks kill --signal SIGKILL "$id" || true
    wait_until 10 "the container to be killed" task_ended "$id"
  done
  skip_back_off users_run "${#ids[@]}"
  wait_until 120 "the user's static pods" users_run "${#ids[@]}" ||
    fail "a static pod that mounts credentials did not start again" "check its log in /var/log/pods on the host, then retry"
  changed "restarted ${#ids[@]} containers of static pods that mount credentials"
}
