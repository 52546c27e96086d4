#!/usr/bin/env bash
# Purpose: functions that replace all control plane static pods of this host together. See decision 33.
# Inputs:  KUBERNETES_VERSION   without a leading v
# Effect:  none by itself
# shellcheck disable=SC2154 # variables of upgrade.sh, render-pods.sh and kubelet/static-pods.sh

# kubeadm's limit for a control plane component.
start_patience=240

# place <directory> <component…>: installs the manifests atomically. The kubelet ignores names that start with a dot.
place() {
  local from=$1 component
  for component in "${@:2}"; do
    install -m 600 "$from/$component.yaml" "$manifests/.$component.new"
    sync "$manifests/.$component.new"
    mv "$manifests/.$component.new" "$manifests/$component.yaml"
  done
}

# no_sandbox <component…>: whether the kubelet has stopped the pods. A sandbox is the last part of a pod that stops.
no_sandbox() {
  local component id tasks
  tasks=$(ctr -n k8s.io tasks list -q) || return 1
  for component in "$@"; do
    for id in $(ctr -n k8s.io containers list -q "labels.\"io.kubernetes.pod.name\"==\"$component-$own_node\",labels.\"io.kubernetes.pod.namespace\"==kube-system"); do
      if [[ $tasks == *"$id"* ]]; then return 1; fi
    done
  done
}

# await_stopped <component…>: a new manifest starts at once only if the kubelet has finished with the old pod. Otherwise it
# waits for a back-off of 10 to 15 seconds, which is also all that a timeout here costs.
await_stopped() {
  wait_until 45 "$* to stop" no_sandbox "$@" || return 0
  # The kubelet sees container states up to two seconds late.
  sleep 2
}

# spares_own_member <directory>: whether that API server works without the local etcd member. That takes three members, which are
# listed after the loopback address.
spares_own_member() { grep -qs -- '--etcd-servers=.*,.*,.*,' "$1/kube-apiserver.yaml"; }

# remove_manifests <component…>: an API server that needs the local etcd member finishes its requests first.
remove_manifests() {
  local component
  if [[ " $* " == *" etcd "* ]]; then hand_over_leadership; fi
  if [[ " $* " == *" etcd "*"kube-apiserver "* ]] && ! spares_own_member "$manifests"; then
    rm -f "$manifests/kube-apiserver.yaml"
    wait_until 45 "the API server to stop" no_sandbox kube-apiserver || true
  fi
  for component in "$@"; do rm -f "$manifests/$component.yaml"; done
}

stop_static_pods() {
  remove_manifests "$@"
  await_stopped "$@"
}

# first_unhealthy <component…>: waits for the components, and prints the first one that does not become healthy.
first_unhealthy() {
  local component deadline=$((SECONDS + start_patience))
  for component in "$@"; do
    if ! wait_until $((deadline - SECONDS)) "$component to be healthy" healthy "$component"; then
      echo "$component"
      return
    fi
  done
}

# Whether the API shows the new pods. kubeadm upgrades CoreDNS and kube-proxy only if it shows one API server image.
mirrored() {
  [[ $(admin -n kube-system get pod "kube-apiserver-$own_node" -o 'jsonpath={.spec.containers[0].image}') == *":v$KUBERNETES_VERSION"* ]]
}

# await_replaceable <component…>: etcd's data is copied while it is stopped.
await_replaceable() {
  await_stopped "$@"
  if [[ " $* " == *" etcd "* && $etcd_changes == true ]]; then copy_etcd_data; fi
}

# swap <component…>: starts the API server first. The kubelet publishes a pod when it starts and when its probes first pass. If
# the API server is down both times, the kubelet retries only after a minute or more.
swap() {
  local component first=() rest=() etcd_changes=false
  echo "replacing $*"
  if [[ $1 == etcd ]]; then
    wait_until 60 "etcd to be healthy" healthy etcd ||
      fail "etcd on this host is not healthy: $(last_error etcd)" "run kubeone-client etcd status, fix the cause, then retry"
    if changes_version etcd; then etcd_changes=true; fi
  fi
  for component in "$@"; do
    if [[ $component == kube-apiserver ]] || { [[ $component == etcd ]] && ! spares_own_member "$rendered"; }; then
      first+=("$component")
    else
      rest+=("$component")
    fi
  done
  remove_manifests "$@"
  await_replaceable "${first[@]}"
  place "$rendered" "${first[@]}"
  await_replaceable "${rest[@]}"
  wait_until 30 "the new API server" healthy kube-apiserver || echo "starting the other components without it"
  place "$rendered" "${rest[@]}"
}

# replace_static_pods: does the work of the control-plane phase of "kubeadm upgrade".
replace_static_pods() {
  local component present=() replaced=() failed
  # shellcheck disable=SC2034 # read by roll-back.sh
  etcd_data=$(flag_of etcd data-dir /var/lib/etcd)
  render_static_pods
  keep_newer_etcd
  for component in "${control_plane[@]}"; do
    if [[ ! -e $manifests/$component.yaml ]]; then continue; fi
    if [[ ! -s $rendered/$component.yaml ]]; then
      fail --decision "kubeadm did not render a manifest for $component" \
        "cancel this run, set upgrade.controlPlane to kubeadm in the manifest, then run kubeone-client apply"
    fi
    present+=("$component")
    if ! cmp -s "$manifests/$component.yaml" "$rendered/$component.yaml"; then replaced+=("$component"); fi
  done
  back_up "${replaced[@]}"
  guard_manifests
  if ((${#replaced[@]})); then
    kubeadm certs renew all --config "$rendered/kubeadm.conf" >/dev/null
    swap "${replaced[@]}"
  fi
  failed=$(first_unhealthy "${present[@]}")
  if [[ -n $failed ]]; then roll_back "$failed"; fi
  echo "${present[*]} are healthy"
  wait_until 180 "the API to show the new API server" mirrored ||
    fail "the API does not show kube-apiserver-$own_node at $KUBERNETES_VERSION" "run journalctl -u kubelet on this host, then retry"
  rm -rf "$rendered"
}
