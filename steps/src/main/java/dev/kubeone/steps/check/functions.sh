#!/usr/bin/env bash
# Purpose: functions for every collector. Their output is read by observe/run-collectors.sh.
# Inputs:  none
# Effect:  none
set -euo pipefail
export LC_ALL=C PATH=$PATH:/usr/local/bin:/opt/bin

# say <key> <value>: a field of HostFacts, see HostFactsParser. All collectors share one pipe, in which only short writes do not mix.
# shellcheck disable=SC2154 # of observe/run-collectors.sh
say() {
  local text=$1=${2//$'\n'/ } at=0 size=900
  while ((${#text} - at > size)); do
    if [[ ${text:at+size:1} == [$'\x80'-$'\xbf'] ]] && ((size < 904)); then
      size=$((size + 1)) # within a UTF-8 character
    else
      printf '@%s+%s\n' "$collector" "${text:at:size}" >&9
      at=$((at + size)) size=900
    fi
  done
  printf '@%s %s\n' "$collector" "${text:at}" >&9
}

# raw <name> <text>: passes text to the worker, which parses it and does not store it. Private keys in PEM format are removed.
raw() {
  local text=$2 rest
  while [[ $text == *'PRIVATE KEY-----'* && $text =~ -----BEGIN[A-Z\ ]*PRIVATE\ KEY----- ]]; do
    rest=${text#*"${BASH_REMATCH[0]}"}
    text=${text:0:${#text}-${#rest}-${#BASH_REMATCH[0]}}
    if [[ $rest == *'KEY-----'* ]]; then text+=${rest#*KEY-----}; fi
  done
  say "raw.$1" "${text//$'\n'/$'\x1f'}"
}

# load <path>: sets "content" without starting a process, and fails if the file does not exist
load() {
  content=''
  [[ -f $1 ]] && { IFS= read -rd '' content <"$1" || true; }
}

# show <path…>: passes the files that exist to the worker
show() {
  local path content
  for path in "$@"; do
    if load "$path"; then raw "$path" "$content"; fi
  done
}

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


# unit_active <service>: systemd has a link for each running service, so the usual result needs no process.
unit_active() {
  local links=/run/systemd/units/invocation
  if [[ -L $links:systemd-journald.service && ! -L $links:${1%.service}.service ]]; then return 1; fi
  systemctl is-active --quiet "$1" 2>/dev/null
}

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

# server_of <kubeconfig>: sets "server"
# shellcheck disable=SC2034 # for the caller
server_of() {
  local content
  if load "$1" && [[ $'\n'$content =~ $'\n'\ *server:\ *([^$'\n']*) ]]; then server=${BASH_REMATCH[1]}; else server=''; fi
}
