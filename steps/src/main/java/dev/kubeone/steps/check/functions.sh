#!/usr/bin/env bash
# Purpose: functions for every collector. Their output is read by observe/run-collectors.sh.
# Inputs:  none
# Effect:  none
set -euo pipefail
export LC_ALL=C PATH=$PATH:/usr/local/bin:/opt/bin

# say <key> <value>: a field of HostFacts, see HostFactsParser. Error output shares the pipe and may lack a final newline.
say() { printf '\n@%s=%s\n' "$1" "${2//$'\n'/ }"; }

# fact <name> [value…]: one element of the component <name> of the check's Facts record
fact() {
  local IFS=$'\t' values=("${@//$'\t'/ }")
  say fact "${values[*]}"
}

# retry: a slow response alone can cause this result, so the collector runs a second time
retry() { printf '\n@retry\n'; }

# unknown <what> <reason>: a probe failed or timed out
unknown() {
  fact unknown "$1" "${2:0:300}"
  retry
}

has() { command -v "$1" >/dev/null; }

is_node() { [[ -e /etc/kubernetes/kubelet.conf ]]; }

unit_active() { systemctl is-active --quiet "$1" 2>/dev/null; }

# no_process <pattern>: succeeds only if pgrep worked and found no process of that name
no_process() {
  local code=0
  pgrep -x "$1" >/dev/null 2>&1 || code=$?
  ((code == 1))
}

# cni_config: the name of the file that containerd uses, which is the first in lexical order
cni_config() {
  local path first=
  for path in /etc/cni/net.d/*.{conf,conflist,json}; do
    if [[ -e $path && (-z $first || ${path##*/} < $first) ]]; then first=${path##*/}; fi
  done
  echo "$first"
}

# server_of <kubeconfig>
server_of() { sed -nE '/^ *server: *(.*)$/ {s//\1/p; q}' "$1"; }
