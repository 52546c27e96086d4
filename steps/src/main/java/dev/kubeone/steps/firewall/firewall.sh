#!/usr/bin/env bash
# Purpose: functions that add and remove the ufw and firewalld rules for cluster traffic.
# Inputs:  FIREWALL_RULES   one rule per line: "host ADDRESS", "pods NETWORK", "port NUMBER/tcp"
# Effect:  none by itself

ufw_active() { command -v ufw >/dev/null && ufw status | grep '^Status: active' >/dev/null; }
firewalld_active() { systemctl is-active --quiet firewalld; }

# open_firewalls: pre-existing rules remain unmanaged. Managed rules that are no longer needed are removed.
open_firewalls() {
  local sort value
  while read -r sort value; do
    if ! grep -qxF -- "$sort $value" <<<"$FIREWALL_RULES"; then shut "$sort" "$value"; fi
  done < <(remembered firewall)
  while read -r sort value; do
    if [[ -z $sort ]]; then continue; fi
    if ufw_active && grep -qv '^Skipping' <<<"$(ufw_rules "$sort" "$value")"; then opened "$sort" "$value"; fi
    if firewalld_active && grep -qv 'ALREADY_ENABLED' <<<"$(firewalld_rules add "$sort" "$value")"; then opened "$sort" "$value"; fi
  done <<<"$FIREWALL_RULES"
  write_file "$KUBEONE_STATE/firewall" 0600 "$FIREWALL_RULES" || true
}

opened() {
  remember firewall "$1 $2"
  changed "firewall rule for $1 $2 added"
}

# shut <sort> <value>: removes a managed rule
shut() {
  if ufw_active; then ufw_rules "$1" "$2" delete >/dev/null 2>&1 || true; fi
  if firewalld_active; then firewalld_rules remove "$1" "$2" >/dev/null || true; fi
  forget firewall "$1 $2"
  changed "firewall rule for $1 $2 removed"
}

# ufw_rules <sort> <value> [delete]: prints the ufw output for each rule
ufw_rules() {
  local value=$2 delete=("${@:3}")
  case $1 in
    host) ufw "${delete[@]}" allow from "$value" ;;
    pods)
      ufw "${delete[@]}" allow from "$value"
      ufw route "${delete[@]}" allow from "$value"
      ufw route "${delete[@]}" allow to "$value"
      ;;
    port) ufw "${delete[@]}" allow "$value" ;;
  esac
}

# firewalld_rules <add|remove> <sort> <value>: changes both the runtime and the permanent configuration, because a reload would
# remove the rules for pods.
firewalld_rules() {
  local option=(--zone=trusted "--$1-source=$3")
  if [[ $2 == port ]]; then option=("--$1-port=$3"); fi
  firewall-cmd "${option[@]}" 2>&1
  firewall-cmd --permanent "${option[@]}" 2>&1
}
