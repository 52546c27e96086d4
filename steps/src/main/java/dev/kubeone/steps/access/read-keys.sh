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
if [[ -n ${ENCRYPTION:-} ]]; then
  path=$(api_server_file encryption-provider-config)
  if [[ -n $path ]]; then
    if [[ ! -s $path ]]; then
      fail "the API server's encryption configuration $path is missing" "restore it from another control plane"
    fi
    print_file "$ENCRYPTION" "$path"
  fi
fi
