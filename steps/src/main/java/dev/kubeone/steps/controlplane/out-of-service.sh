#!/usr/bin/env bash
# Purpose: functions that stop a static pod of the control plane for the rest of a job. See decision 7.
# Inputs:  none
# Effect:  none by itself

withdrawn=/etc/kubernetes/tmp/kubeone-withdrawn
withdrawn_rule=/etc/tmpfiles.d/kubeone-withdrawn.conf

# has_exited <component>: the pattern excludes workloads that run the same binary.
has_exited() { ! pgrep -f "^([^ ]*/)?$1 .*=/etc/kubernetes/pki/" >/dev/null; }

# withdraw <component>: stops it gracefully. Its manifest returns when the script exits or the host boots.
withdraw() {
  local manifest=/etc/kubernetes/manifests/$1.yaml
  trap return_withdrawn EXIT
  if [[ -e $manifest ]]; then
    install -d -m 700 "$withdrawn"
    install -d -m 755 "${withdrawn_rule%/*}"
    cp -p "$manifest" "$withdrawn/"
    printf '%s\n' "C! $manifest - - - - $withdrawn/$1.yaml" "r! $withdrawn_rule" >>"$withdrawn_rule"
    sync "$withdrawn/$1.yaml" "$withdrawn" "$withdrawn_rule" "${withdrawn_rule%/*}"
    rm "$manifest"
  fi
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

# return_withdrawn: also returns what a killed attempt has withdrawn.
return_withdrawn() {
  local component
  for component in etcd kube-apiserver; do
    if [[ -e $withdrawn/$component.yaml && ! -e /etc/kubernetes/manifests/$component.yaml ]]; then
      install_pod "$component" "$withdrawn/$component.yaml"
    fi
  done
  sync /etc/kubernetes/manifests
  rm -rf "$withdrawn_rule" "$withdrawn"
}

is_withdrawn() { [[ -e $withdrawn/$1.yaml ]]; }

withdraw_api_server() { withdraw kube-apiserver; }

return_api_server() {
  return_withdrawn
  await_restarted_api 240 ||
    fail "the API server on this host did not become ready" "check its log in /var/log/pods on the host, then retry"
}
