#!/usr/bin/env bash
# Purpose: functions that say in the programs' own words why they do not start.
# Inputs:  none
# Effect:  none by itself

# kubelet_refuses <program> <flag…>: what that kubelet says of flags and feature gates that it does not take; nothing where it takes
# them. It reads them before its configuration, and ends where there is none.
kubelet_refuses() {
  local said
  said=$(timeout 20 "$@" --config /nonexistent 2>&1 || true)
  if [[ $said != *'err='* || $said == *'failed to load kubelet config file'* ]]; then return 0; fi
  said=${said##*err=}
  said=$(tr -s '[:space:]' ' ' <<<"${said#[\"<]}" | sed -E 's/^ //; s/[">]? $//; s/\\"/"/g')
  echo "${said:0:300}"
}

# try_kubelet_flags [program]: what files of the operator's ask of the kubelet, before anything depends on it
try_kubelet_flags() {
  local file flags said program=${1:-kubelet}
  for file in /etc/default/kubelet /etc/sysconfig/kubelet; do
    flags=$(sed -nE "s/^ *KUBELET_EXTRA_ARGS=[\"']?([^\"']*).*/\1/p" "$file" 2>/dev/null || true)
    if [[ -z ${flags// /} ]]; then continue; fi
    # shellcheck disable=SC2086 # one word per flag
    said=$(kubelet_refuses "$program" $flags)
    if [[ -n $said ]]; then
      fail --decision "the kubelet${KUBERNETES_VERSION:+ $KUBERNETES_VERSION} does not take its flags in $file: $said" \
        "correct KUBELET_EXTRA_ARGS in that file, then retry"
    fi
  done
  file=/var/lib/kubelet/config.yaml
  flags=$(sed -nE '/^featureGates:/,/^[^ ]/ s/^ +([A-Za-z0-9]+): *(true|false).*/\1=\2/p' "$file" 2>/dev/null | paste -sd , || true)
  if [[ -z $flags ]]; then return 0; fi
  said=$(kubelet_refuses "$program" "--feature-gates=$flags")
  if [[ -n $said ]]; then
    fail --decision "the kubelet${KUBERNETES_VERSION:+ $KUBERNETES_VERSION} does not take its configuration: $said" \
      "take the gate out of the ConfigMap kubelet-config in kube-system and out of $file on every node, then retry"
  fi
}

# why_kubeadm_failed <file> <command…>: from the file with what it said; the command succeeds where the host's API server answers
why_kubeadm_failed() {
  local wrong
  wrong=$(kubeadm_error "$1")
  if [[ -n $wrong ]]; then
    echo "kubeone: kubeadm says: $wrong"
  elif (($# > 1)) && ! "${@:2}"; then
    echo "kubeone: the API server does not run: $(api_server_error)"
  else
    echo "kubeone: $(kubelet_error)"
  fi
}

# kubeadm_error <file>: what kubeadm itself found wrong, by what it said; nothing where it only waited in vain for others
kubeadm_error() {
  local said
  said=$(sed -nE 's/^\s*\[ERROR ([^]]+)\]: */\1: /p' "$1" | paste -sd ';' | sed 's/;/; /g')
  if [[ -z $said ]]; then said=$(sed -nE 's/^error: (error execution phase [^:]*: )?//p' "$1" | tail -1); fi
  if [[ ! $said =~ kubelet|etcd|timed\ out|timeout|deadline|refused|nodes\ .*\ not\ found ]]; then echo "${said:0:400}"; fi
}

# kubelet_error: "the kubelet says: …", with the last that it complained of
kubelet_error() {
  local said all
  all=$(journalctl -u kubelet -n 300 -o cat 2>/dev/null | grep -E '^(E[0-9]{4} |Error: )|failed to run Kubelet' || true)
  # A join that lacks rights ends with other complaints.
  said=$(grep 'User "system:bootstrap.*cannot' <<<"$all" | tail -1 || true)
  if [[ -z $said ]]; then said=$(tail -1 <<<"$all"); fi
  said=${said:0:400}
  if [[ -n $said ]]; then echo "the kubelet says: $said"; else echo "the kubelet complains of nothing"; fi
}

# api_server_starts: how often one was started on this host. The kubelet numbers the logs of a pod from 0, and goes on where the
# same pod had come to.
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

# crashes <starts before>: nothing comes of waiting for an API server that has ended three times, and kubeadm waits for four minutes
crashes() { (($(api_server_starts) >= $1 + 4)); }
kubeadm_over() { ! kill -0 "$1" || crashes "$2" || "${@:3}"; }

# await_kubeadm <process> <starts before> <what else ends the waiting…>: fails where the API server crashes
await_kubeadm() {
  wait_until 600 "kubeadm" kubeadm_over "$@" || true
  if crashes "$2"; then
    kill "$1" 2>/dev/null || true
    wait "$1" || true
    # Of an attempt that has just begun there is a new log.
    wait_until 20 "the API server's error" api_server_spoke || true
    fail --decision "the API server has ended three times; $(api_server_error)" \
      "where the manifest causes it, correct that, cancel this run and start another; else fix the host, then retry"
  fi
}

api_server_spoke() { [[ -n $(last_error kube-apiserver) ]]; }

# api_server_error: what the API server's log ends with, else what the kubelet complains of
api_server_error() {
  local said
  said=$(last_error kube-apiserver)
  if [[ -n $said ]]; then echo "the API server's log ends with: $said"; else kubelet_error; fi
}
