#!/usr/bin/env bash
# Purpose: functions that report why the kubelet, kubeadm or the API server failed, using their own error messages.
# Inputs:  none
# Effect:  none by itself

# kubelet_refuses <binary> <flag…>: prints the kubelet's error for unsupported flags and feature gates, or nothing if it accepts
# them. The kubelet parses flags before its configuration, and exits if the configuration is missing.
kubelet_refuses() {
  local said
  said=$(timeout 20 "$@" --config /nonexistent 2>&1 || true)
  if [[ $said != *'err='* || $said == *'failed to load kubelet config file'* ]]; then return 0; fi
  exit_error "$said"
}

# exit_error <output of the kubelet>: prints the error with which it exited
exit_error() {
  local said=${1##*err=}
  said=$(tr -s '[:space:]' ' ' <<<"${said#[\"<]}" | sed -E 's/^ //; s/[">]? $//; s/\\"/"/g')
  echo "${said:0:300}"
}

# try_kubelet_flags [binary]: validates user-managed kubelet flags before anything depends on the kubelet
try_kubelet_flags() {
  local file flags said program=${1:-kubelet}
  for file in /etc/default/kubelet /etc/sysconfig/kubelet; do
    flags=$(sed -nE "s/^ *KUBELET_EXTRA_ARGS=[\"']?([^\"']*).*/\1/p" "$file" 2>/dev/null || true)
    if [[ -z ${flags// /} ]]; then continue; fi
    # shellcheck disable=SC2086 # one word per flag
    said=$(kubelet_refuses "$program" $flags)
    if [[ -n $said ]]; then
      fail --decision "the kubelet${KUBERNETES_VERSION:+ $KUBERNETES_VERSION} rejects the flags in $file: $said" \
        "fix KUBELET_EXTRA_ARGS in that file, then retry"
    fi
  done
}

# why_kubeadm_failed <output file> <command…>: the command must succeed if the host's API server responds
why_kubeadm_failed() {
  local wrong
  wrong=$(kubeadm_error "$1")
  if [[ -n $wrong ]]; then
    echo "kubeone: kubeadm reports: $wrong"
  elif (($# > 1)) && ! "${@:2}"; then
    echo "kubeone: the API server is not running: $(api_server_error)"
  else
    echo "kubeone: $(kubelet_error)"
  fi
}

# kubeadm_error <output file>: prints kubeadm's error, or nothing if kubeadm only timed out waiting for another component
kubeadm_error() {
  local said
  said=$(sed -nE 's/^\s*\[ERROR ([^]]+)\]: */\1: /p' "$1" | paste -sd ';' | sed 's/;/; /g')
  if [[ -z $said ]]; then said=$(sed -nE 's/^error: (error execution phase [^:]*: )?//p' "$1" | tail -1); fi
  if [[ ! $said =~ kubelet|etcd|timed\ out|timeout|deadline|refused|nodes\ .*\ not\ found ]]; then echo "${said:0:400}"; fi
}

# kubelet_error: prints "the kubelet reports: …" with the last error in its log
kubelet_error() {
  local said all
  all=$(journalctl -u kubelet -n 300 -o cat 2>/dev/null | grep -E '^(E[0-9]{4} |Error: )|failed to run Kubelet' || true)
  # Prefer an authorization error, because an unauthorized join logs other errors after it.
  said=$(grep 'User "system:bootstrap.*cannot' <<<"$all" | tail -1 || true)
  if [[ -z $said ]]; then said=$(tail -1 <<<"$all"); fi
  said=${said:0:400}
  if [[ -n $said ]]; then echo "the kubelet reports: $said"; else echo "the kubelet logged no errors"; fi
}

# api_server_starts: how many times an API server has started on this host. The kubelet numbers a pod's logs from 0 and continues
# the numbering for the same pod.
api_server_starts() {
  local folder log starts=0 last
  for folder in /var/log/pods/kube-system_kube-apiserver-*/kube-apiserver; do
    last=0
    for log in "$folder"/*.log; do
      log=${log##*/}
      log=${log%.log}
      if [[ $log == [0-9]* ]] && ((log + 1 > last)); then last=$((log + 1)); fi
    done
    starts=$((starts + last))
  done
  echo "$starts"
}

# crashes <previous starts>: whether the API server has exited three times. kubeadm would keep waiting for four minutes.
crashes() { (($(api_server_starts) >= $1 + 4)); }
kubeadm_over() { ! kill -0 "$1" || crashes "$2" || "${@:3}"; }

# await_kubeadm <pid> <previous starts> <other stop condition…>: fails if the API server keeps crashing
await_kubeadm() {
  wait_until 600 "kubeadm" kubeadm_over "$@" || true
  if crashes "$2"; then
    kill "$1" 2>/dev/null || true
    wait "$1" || true
    # The latest start has a new log file, which may still be empty.
    wait_until 20 "the API server's error" api_server_spoke || true
    fail --decision "the API server exited three times; $(api_server_error)" \
      "if the manifest is the cause, fix it, cancel this run and start a new one; otherwise fix the host, then retry"
  fi
}

api_server_spoke() { [[ -n $(last_error kube-apiserver) ]]; }

# api_server_error: prints the last error in the API server's log, or else the kubelet's
api_server_error() {
  local said
  said=$(last_error kube-apiserver)
  if [[ -n $said ]]; then echo "the API server's log ends with: $said"; else kubelet_error; fi
}
