#!/usr/bin/env bash
# Purpose: functions that change one key of a ConfigMap with this control plane's admin.conf.
# Inputs:  none
# Effect:  none by itself

as_admin() { kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 20s "$@"; }

# set_key <namespace> <name> <key> <value>
set_key() {
  local patch result
  patch=$(as_admin create configmap "$2" --from-file="$3"=<(printf '%s\n' "$4") --dry-run=client -o json)
  result=$(as_admin -n "$1" patch configmap "$2" --type merge --patch-file <(printf '%s' "$patch"))
  if [[ $result != *'(no change)' ]]; then changed "ConfigMap $1/$2"; fi
}

# set_field <namespace> <name> <key> <field> <value>: replaces a field of the kubeconfig in that key, if the ConfigMap exists
set_field() {
  local text
  text=$(as_admin -n "$1" get configmap "$2" --ignore-not-found -o "jsonpath={.data.${3//./\\.}}")
  if [[ -n $text ]]; then set_key "$1" "$2" "$3" "$(sed -E "s|^( *$4:).*|\1 $5|" <<<"$text")"; fi
}
