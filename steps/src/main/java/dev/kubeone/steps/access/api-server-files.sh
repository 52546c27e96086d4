#!/usr/bin/env bash
# Purpose: functions that find the files named by the API server's flags.
# Inputs:  none
# Effect:  none

# api_server_file <flag>: prints the host path of the flag's file, or nothing if the flag is not set.
api_server_file() {
  local manifest=/etc/kubernetes/manifests/kube-apiserver.yaml path
  [[ -e $manifest ]] || return 0
  path=$(sed -nE "s/^ *- ['\"]?--$1=([^'\"]*).*/\1/p" "$manifest" | tail -1)
  [[ -n $path ]] || return 0
  # The flag has the path in the container, which may be mounted from another path on the host.
  awk -v path="$path" '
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
