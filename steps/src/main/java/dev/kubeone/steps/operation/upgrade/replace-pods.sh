#!/usr/bin/env bash
# Purpose: functions that replace all control plane static pods of this host together. See decision 33.
# Inputs:  KUBERNETES_VERSION   without a leading v
# Effect:  none by itself
# shellcheck disable=SC2154 # variables of upgrade.sh, render-pods.sh and kubelet/static-pods.sh

# kubeadm's limit for a control plane component.
start_patience=240

# place <directory> <component…>
place() {
  local component
  for component in "${@:2}"; do install_pod "$component" "$1/$component.yaml"; done
}

# force_stop <component…>: a kubelet that has not reached an API server since its start ignores the removal of a manifest, for example
# after a reboot. It neither stops the pod nor starts its successor, until it is restarted.
force_stop() {
  local component
  echo "the kubelet has not stopped $*; stopping the processes and restarting the kubelet"
  for component in "$@"; do
    stop_processes "$component"
    wait_until 10 "$component to exit" has_exited "$component" ||
      fail "$component is still running after it was killed" "check the process on the host, or reboot the host; then retry"
  done
  unit_does restart kubelet
}

# stop_static_pods <component…>: the API server finishes its requests before its etcd member stops. A new manifest starts at once
# only if the kubelet has finished with the old pod, and otherwise after a back-off of 10 to 15 seconds. The controllers stop first, so
# that their leases expire meanwhile.
stop_static_pods() {
  local component
  if [[ " $* " == *" etcd "* ]]; then
    hand_over_leadership
    for component in "${@:2}"; do rm -f "$manifests/$component.yaml"; done
    rm -f "$manifests/kube-apiserver.yaml"
    interval=0.1 wait_until 45 "the API server to stop" has_exited kube-apiserver || stop_processes kube-apiserver
  fi
  for component in "$@"; do rm -f "$manifests/$component.yaml"; done
  if wait_until 45 "$* to stop" no_sandbox "$@"; then
    # The kubelet sees container states up to two seconds late.
    sleep 2
  else
    force_stop "$@"
  fi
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

# prepare_member: everything that can refuse the new etcd, before anything stops
prepare_member() {
  wait_until 60 "etcd to be healthy" healthy etcd ||
    fail "etcd on this host is not healthy: $(log_ending etcd)" "run kubeone-client etcd status, fix the cause, then retry"
  if changes_version etcd; then make_room_for_copy; fi
  if [[ $(version_of etcd) == 3.5.* && $(manifests=$rendered version_of etcd) != 3.5.* ]]; then require_late_snapshot; fi
  before_member_restart "$rendered/etcd.yaml"
}

# start_member <true to copy its data first>: the API server starts only if the member has returned with its data.
start_member() {
  local why
  if [[ $1 == true ]]; then copy_etcd_data; fi
  place "$rendered" etcd
  if [[ -n $(first_unhealthy etcd) ]]; then roll_back etcd; fi
  why=$(member_lost_data)
  if [[ -n $why ]]; then roll_back etcd "$why"; fi
}

# swap <component…>: the controllers start after the API server. The kubelet publishes a pod when it starts and when its probes
# first pass. If the API server is down both times, the kubelet retries only after a minute or more.
swap() {
  local etcd_changes=false
  echo "replacing $*"
  if changes_version etcd; then etcd_changes=true; fi
  stop_static_pods "$@"
  if [[ $1 == etcd ]]; then
    start_member $etcd_changes
    shift
  fi
  if [[ $1 == kube-apiserver ]]; then
    place "$rendered" kube-apiserver
    shift
  fi
  wait_until 30 "the API server" healthy kube-apiserver || echo "starting the other components without it"
  place "$rendered" "$@"
}

# replace_rendered <component…>: replaces those whose manifest differs, and the API server whenever its member restarts.
replace_rendered() {
  local component replaced=() failed
  for component in "$@"; do
    if [[ ! -s $rendered/$component.yaml ]]; then
      fail --decision "kubeadm did not render a manifest for $component" \
        "cancel this run, set upgrade.controlPlane to kubeadm in the manifest, then run kubeone-client apply"
    fi
    if ! cmp -s "$manifests/$component.yaml" "$rendered/$component.yaml" || [[ ${replaced[*]-} == etcd ]]; then replaced+=("$component"); fi
  done
  if [[ ${replaced[0]-} == etcd ]]; then prepare_member; fi
  back_up "${replaced[@]}"
  guard_manifests
  if ((${#replaced[@]})); then
    kubeadm certs renew all --config "$rendered/kubeadm.conf" >/dev/null
    swap "${replaced[@]}"
  fi
  failed=$(first_unhealthy "$@")
  if [[ -n $failed ]]; then roll_back "$failed"; fi
  echo "$* are healthy"
  stop_stale_leader
  rm -rf "$rendered"
}

# replace_static_pods: does the work of the control-plane phase of "kubeadm upgrade".
replace_static_pods() {
  local component present=()
  for component in "${control_plane[@]}"; do
    if [[ -e $manifests/$component.yaml ]]; then present+=("$component"); fi
  done
  render_static_pods
  replace_rendered "${present[@]}"
  wait_until 180 "the API to show the new API server" mirrored ||
    fail "the API does not show kube-apiserver-$own_node at $KUBERNETES_VERSION" "run journalctl -u kubelet on this host, then retry"
}

# replace_etcd: kubeadm would restart etcd under a serving API server, so it gets only the other components.
replace_etcd() {
  render_static_pods
  cp "$manifests/kube-apiserver.yaml" "$rendered/"
  replace_rendered etcd kube-apiserver
  wait_until 480 "the API endpoint" admin get --raw /readyz ||
    fail "the API endpoint does not respond" "check the load balancer and its backends, then retry"
}

# lacks_phases: kubeadm 1.31 cannot upgrade a control plane without its addons, and deploys kube-proxy even if that is disabled.
# No upgrade ends at that release, so CoreDNS and kube-proxy wait for the next one.
lacks_phases() { [[ $KUBERNETES_VERSION == 1.31.* ]]; }
