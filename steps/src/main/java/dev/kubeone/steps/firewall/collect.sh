#!/usr/bin/env bash
# Purpose: collects active firewalls, packet filter rules and listening ports.
# Inputs:  PORTS   TCP ports of a node, separated by spaces
# Effect:  none

# refused_by <port>: reads the output of "iptables -S INPUT" and prints the rule that rejects new connections to the port from
# all other hosts. Prints nothing if a rule accepts them, or if the result depends on the source or on a user-defined chain.
refused_by() {
  awk -v port="$1" '
    function named(ports, list, n, i, range) {
      n = split(ports, list, ",")
      for (i = 1; i <= n; i++) {
        if (split(list[i], range, ":") == 1) range[2] = range[1]
        if (port + 0 >= range[1] + 0 && port + 0 <= range[2] + 0) return 1
      }
      return 0
    }
    $1 == "-P" {policy = $3; next}
    / -i lo / || (/state / && !/NEW/) || (/ -p / && !/ -p tcp /) {next}
    match($0, /--dports? [0-9:,]+/) {
      ports = substr($0, RSTART, RLENGTH)
      sub(/.* /, "", ports)
      if (!named(ports)) next
    }
    / -j (REJECT|DROP)/ && !/ -[sdi] / {print}
    {decided = 1; exit}
    END {if (!decided && policy == "DROP") print "-P INPUT DROP"}
  '
}

if has ufw && [[ $(ufw status 2>/dev/null || true) == *'Status: active'* ]]; then fact active ufw; fi
if unit_active firewalld; then fact active firewalld; fi
rules=$(iptables -S INPUT 2>/dev/null) || true
if [[ $rules == *@(REJECT|DROP)* ]]; then
  for port in $PORTS; do
    rule=$(refused_by "$port" <<<"$rules")
    if [[ -n $rule ]]; then fact filtered "$port" "$rule"; fi
  done
fi

# The connectivity check occupies the ports briefly, and a concurrent observation must ignore that.
trying=false
for unit in /sys/fs/cgroup/{,systemd/}system.slice/kubeone-listen.service; do
  if [[ -e $unit ]]; then trying=true; fi
done
# If the host is not a node yet, also report ports that could conflict with host-network pods: wildcard listeners, and loopback
# listeners other than DNS servers, which can share their port. The kernel prints ports in hex; state 0A is LISTEN,
# and those sockets come first.
taken=
while read -r port address; do
  if [[ -z $port ]]; then continue; fi
  port=$((16#$port))
  if [[ " $PORTS " == *" $port "* ]]; then
    if [[ $trying == true ]]; then continue; fi
  elif is_node || [[ $port -ge 32768 || ! $address =~ ^(0+|0100007F)$ ||
    ($address == 0100007F && $port == 53) ]]; then
    continue
  fi
  if [[ " $taken" != *" $port "* ]]; then
    say machine.listening "$port"
    taken+="$port "
  fi
done < <(awk '$4 == "0A" {split($2, a, ":"); print a[2], a[1]; next} FNR > 1 {nextfile}' /proc/net/tcp{,6} 2>/dev/null || true)

if is_node; then exit 0; fi
while read -r rule; do fact forwardingRules "$rule"; done < <(forwarding_rules)
while read -r port process; do
  if [[ " $taken" == *" $port "* ]]; then fact listeners "$port" "$process"; fi
done < <(ss -Hltnp 2>/dev/null | sed -nE 's/^[^ ]+ +[0-9]+ +[0-9]+ +[^ ]*:([0-9]+) .*users:\(\("([^"]+)",pid=([0-9]+).*/\1 \2 (pid \3)/p' | sort -u || true)
