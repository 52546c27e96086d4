#!/usr/bin/env bash
# Purpose: a function that restarts the kubelet and finds out whether it accepts its settings.
# Inputs:  none
# Effect:  none by itself

kubelet_property() { systemctl show --property "$1" --value kubelet; }
kubelet_responds() { [[ $(curl -s --noproxy '*' --max-time 2 http://127.0.0.1:10248/healthz) == ok ]]; }

# The kubelet logs this when its managers run and it has the pods of the API server. No endpoint reports it without credentials.
knows_all_pods() { [[ $(journalctl -o cat "_SYSTEMD_INVOCATION_ID=$1") == *'Finished populating initial desired state of world'* ]]; }

has_ended() { [[ $(kubelet_property InvocationID) != "$1" || $(kubelet_property MainPID) == 0 ]]; }
ended_or() { has_ended "$1" || "$2" "$1"; }

# restart_kubelet: prints why it does not run, if it does not. It responds before it has checked all its settings, and until it knows
# all pods, it does not stop a static pod whose manifest the next step replaces.
restart_kubelet() {
  local invocation
  if ! systemctl restart kubelet; then
    echo "systemd could not start it"
    return 0
  fi
  invocation=$(kubelet_property InvocationID)
  if ! wait_until 120 "the kubelet" ended_or "$invocation" kubelet_responds; then
    echo "it did not become healthy"
    return 0
  fi
  wait_until 30 "the kubelet to list its pods" ended_or "$invocation" knows_all_pods || true
  if ! has_ended "$invocation"; then return 0; fi
  wait_until 5 "the kubelet's error" last_words "$invocation" || true
  last_words "$invocation" || echo "it exited without an error message"
}

last_words() {
  journalctl -o cat "_SYSTEMD_INVOCATION_ID=$1" | grep -E '"command failed"|Failed to start ContainerManager|^Error: ' | tail -1 |
    sed -E 's/^.* err="//; s/"$//; s/\\"/"/g' | cut -c 1-400 | grep .
}
