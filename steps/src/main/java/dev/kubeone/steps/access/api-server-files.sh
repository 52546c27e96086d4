#!/usr/bin/env bash
# Purpose: functions that find the files named by the flags of the API server and other static pods.
# Inputs:  none
# Effect:  none

# api_server_file <flag>: prints the host path of the flag's file, or nothing if the flag is not set.
api_server_file() { pod_file kube-apiserver "$1"; }

# pod_flag <component> <flag>: prints its value, if any
pod_flag() {
  local manifest=/etc/kubernetes/manifests/$1.yaml text='' line=$'\n'
  if [[ -e $manifest ]]; then IFS= read -rd '' text <"$manifest" || true; fi
  # The leading ".*" selects the last occurrence.
  if [[ $line$text =~ .*$line\ *-\ [\'\"]?--$2=([^\'\"$line]*) ]]; then echo "${BASH_REMATCH[1]}"; fi
}

# pod_file <component> <flag>: like api_server_file
pod_file() {
  local manifest=/etc/kubernetes/manifests/$1.yaml
  host_path "$manifest" "$(pod_flag "$1" "$2")"
}

# host_path <manifest> <path in the container>
host_path() {
  local manifest=$1 path=$2
  [[ -n $path ]] || return 0
  # The flag has the path in the container, which may be mounted from another path on the host.
  awk -v path="$path" '
    {gsub(/["\047]/, "")}
    $1 == "-" {sub(/- /, "")}
    $1 == "mountPath:" {mount = $2}
    $1 == "path:" {host = $2}
    $1 == "volumes:" {volumes = 1}
    $1 == "name:" && volumes && $2 == volume {print host rest; found = 1; exit}
    $1 == "name:" && !volumes && length(mount) > longest && index(path "/", mount "/") == 1 {
      volume = $2; longest = length(mount); rest = substr(path, longest + 1)
    }
    END {if (!found) print path}' "$manifest"
}
