#!/usr/bin/env bash
# Purpose: functions that stop this host's control plane and set its etcd data aside.
# Inputs:  none
# Effect:  none by itself

# running <container name> [pod name]: prints the IDs of the running containers of that name in the system's namespaces
running() {
  local filter='labels."io.kubernetes.pod.namespace"~="^(kube-system|kube-flannel|calico-system)$"' all tasks
  filter+=",labels.\"io.kubernetes.container.name\"~=\"^($1)\$\""
  if [[ -n ${2:-} ]]; then filter+=",labels.\"io.kubernetes.pod.name\"~=\"^($2)\$\""; fi
  all=$(timeout 30 ctr -n k8s.io containers list -q "$filter") || return 1
  tasks=$(timeout 30 ctr -n k8s.io tasks list) || return 1
  awk -v all=" ${all//$'\n'/ } " '$3 != "STOPPED" && index(all, " " $1 " ") {print $1}' <<<"$tasks"
}

none_running() {
  local ids
  ids=$(running "$@") && [[ -z $ids ]]
}

# signal_containers <signal> <container name> [pod name]: a container may exit in the meantime, so callers check the result.
signal_containers() {
  local id ids
  ids=$(running "${@:2}")
  for id in $ids; do timeout 30 ctr -n k8s.io tasks kill --signal "$1" "$id" 2>/dev/null || true; done
}

# stop_control_plane <node>: the kubelet is disabled, so that a reboot does not start the control plane either.
stop_control_plane() {
  local clients='kube-apiserver|kube-controller-manager|kube-scheduler'
  systemctl disable --quiet --now kubelet
  unit_does start containerd
  # A graceful shutdown would wait up to a minute for watches to end.
  signal_containers KILL "$clients" "($clients)-$1"
  # On SIGTERM, etcd writes its commit index, which a recovery relies on.
  signal_containers TERM etcd "etcd-$1"
  if ! wait_until 15 "etcd to exit" none_running etcd "etcd-$1"; then signal_containers KILL etcd "etcd-$1"; fi
  wait_until 60 "the control plane to exit" none_running "etcd|$clients" "(etcd|$clients)-$1" ||
    fail "the control plane's containers are still running" "check them with ctr -n k8s.io tasks list, or reboot the host; then retry"
}

# place <directory> <destination>: the destination appears complete or not at all. Within a filesystem, no data is copied.
place() {
  local part=${2%/*}/.kubeone-part
  rm -rf "$part"
  if ! cp -al "$1" "$part" 2>/dev/null; then
    rm -rf "$part"
    if ! cp -a "$1" "$part"; then
      rm -rf "$part"
      fail "could not copy $1 to $2" "free disk space on the host, then retry"
    fi
  fi
  sync -f "$part"
  mv -T "$part" "$2"
}

# keep_data <directory>: moves the member's data there. Data that an earlier attempt has kept is never overwritten.
keep_data() {
  install -d -m 700 "${1%/*}" "$1"
  if [[ -d /var/lib/etcd/member && ! -d $1/member ]]; then
    place /var/lib/etcd/member "$1/member"
    changed "previous etcd data kept in $1"
  fi
  rm -rf /var/lib/etcd/member
}
