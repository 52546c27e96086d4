#!/usr/bin/env bash
# Purpose: functions that stop a static pod of the control plane for the rest of a job. See decision 7.
# Inputs:  none
# Effect:  none by itself

withdrawn=/etc/kubernetes/tmp/kubeone-withdrawn
withdrawn_rule=/etc/tmpfiles.d/kubeone-withdrawn.conf

# process_pattern <component>: excludes workloads that run the same binary.
process_pattern() { echo "^([^ ]*/)?$1 .*=/etc/kubernetes/pki/"; }
has_exited() { ! pgrep -f "$(process_pattern "$1")" >/dev/null; }

# take_manifests <component…>: they return when the script exits or the host boots.
take_manifests() {
  local component manifest
  trap return_withdrawn EXIT
  for component in "$@"; do
    manifest=/etc/kubernetes/manifests/$component.yaml
    if [[ ! -e $manifest ]]; then continue; fi
    install -d -m 700 "$withdrawn"
    install -d -m 755 "${withdrawn_rule%/*}"
    cp -p "$manifest" "$withdrawn/"
    printf '%s\n' "C! $manifest - - - - $withdrawn/$component.yaml" "r! $withdrawn_rule" >>"$withdrawn_rule"
    sync "$withdrawn/$component.yaml" "$withdrawn" "$withdrawn_rule" "${withdrawn_rule%/*}"
    rm "$manifest"
  done
}

# withdraw <component>: stops it gracefully.
withdraw() {
  take_manifests "$1"
  wait_until 90 "$1 to exit" has_exited "$1" ||
    fail "$1 did not stop after its manifest was removed" "run journalctl -u kubelet on the host, then retry"
}

# install_pod <component> <manifest>: atomic. The kubelet ignores names that start with a dot.
install_pod() {
  local fresh=/etc/kubernetes/manifests/.$1.new
  install -m 600 "$2" "$fresh"
  sync "$fresh"
  mv "$fresh" "/etc/kubernetes/manifests/$1.yaml"
}

is_withdrawn() { [[ -e $withdrawn/$1.yaml && ! -e /etc/kubernetes/manifests/$1.yaml ]]; }

# last_manifest <component>: prints the path of the manifest with which it runs, or ran until it was withdrawn.
last_manifest() { if is_withdrawn "$1"; then echo "$withdrawn/$1.yaml"; else echo "/etc/kubernetes/manifests/$1.yaml"; fi; }

# return_pods <component…>
return_pods() {
  local component
  for component in "$@"; do
    if is_withdrawn "$component"; then install_pod "$component" "$withdrawn/$component.yaml"; fi
  done
}

# return_withdrawn: also returns what a killed attempt has withdrawn.
return_withdrawn() {
  return_pods etcd kube-apiserver kube-controller-manager kube-scheduler
  sync /etc/kubernetes/manifests
  rm -rf "$withdrawn_rule" "$withdrawn"
  if [[ -n ${heartbeats:-} ]]; then kill "$heartbeats" 2>/dev/null || true; fi
  heartbeats=''
}

withdraw_api_server() { withdraw kube-apiserver; }

start_api_server() {
  return_pods etcd kube-apiserver
  await_restarted_api 240 ||
    fail "the API server on this host did not become ready" "check its log in /var/log/pods on the host, then retry"
}

return_api_server() {
  start_api_server
  return_withdrawn
}
