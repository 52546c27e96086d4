#!/usr/bin/env bash
# Purpose: print CA certificates and keys.
# Inputs:  FILES        paths relative to /, separated by spaces
#          ENCRYPTION   optional name under which to print the API server's encryption configuration, if it has one
# Effect:  none; prints a line for each file that exists: its name, a space, and its content in base64
print_file() { # NAME PATH
  local content
  content=$(base64 -w 0 "$2")
  printf '%s %s\n' "$1" "$content"
}

for file in $FILES; do
  if [[ -s /$file ]]; then print_file "$file" "/$file"; fi
done
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
if [[ -n ${ENCRYPTION:-} && -e $manifest ]]; then
  path=$(sed -nE "s/^ *- ['\"]?--encryption-provider-config=([^'\"]*).*/\1/p" "$manifest" | tail -1)
  if [[ -n $path ]]; then
    # The flag has the path in the container, which may be mounted from another path on the host.
    path=$(awk -v path="$path" '
      $1 == "-" {sub(/- /, "")}
      $1 == "mountPath:" {mount = $2}
      $1 == "path:" {host = $2}
      $1 == "volumes:" {volumes = 1}
      $1 == "name:" && volumes && $2 == volume {print host rest; found = 1; exit}
      $1 == "name:" && !volumes && length(mount) > longest && index(path "/", mount "/") == 1 {
        volume = $2; longest = length(mount); rest = substr(path, longest + 1)
      }
      END {if (!found) print path}' "$manifest")
    if [[ ! -s $path ]]; then
      fail "the API server's encryption configuration $path is missing" "restore it from another control plane"
    fi
    print_file "$ENCRYPTION" "$path"
  fi
fi
