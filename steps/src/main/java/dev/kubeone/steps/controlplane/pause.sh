#!/usr/bin/env bash
# Purpose: functions that take this host's whole control plane out of service. See decision 33.
# Inputs:  none
# Effect:  none by itself
# shellcheck disable=SC2034 # return_withdrawn stops the heartbeats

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

# keep_node_ready: until return_withdrawn or the end of the script. kubeadm names the etcd member after its node.
keep_node_ready() {
  own_node=${own_node:-$(pod_flag etcd name)}
  trap return_withdrawn EXIT
  if [[ -n ${heartbeats:-} ]]; then return 0; fi
  send_heartbeats "$own_node" &
  heartbeats=$!
}

# pause_control_plane: a controller that loses its API server exits, and its successor's watches would back off for a minute.
pause_control_plane() {
  local graceful
  graceful=$(pod_flag kube-apiserver shutdown-delay-duration)$(pod_flag kube-apiserver shutdown-watch-termination-grace-period)
  keep_node_ready
  take_manifests kube-controller-manager kube-scheduler kube-apiserver
  # Without those flags, it stops listening at once, and then serves only its watches until the kubelet kills it.
  if [[ -z $graceful ]] && ! wait_until 10 "the API server's requests to finish" has_exited kube-apiserver; then
    pkill -KILL -f "$(process_pattern kube-apiserver)" || true
  fi
  withdraw kube-apiserver
  hand_over_leadership
  withdraw etcd
  # A new manifest starts at once only if the kubelet has finished with the old pod, which it notices up to two seconds late.
  if wait_until 15 "the pods to stop" no_sandbox "${control_plane[@]:?}"; then sleep 2; fi
}
