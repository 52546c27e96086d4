#!/usr/bin/env bash
# Purpose: a function that tells what keeps a host from forwarding the packets of pods.
# Inputs:  none
# Effect:  none

# forwarding_rules: a sentence for each. Pod networks append their own rules to iptables' FORWARD: these overrule its policy, but
# neither an earlier rule nor another table.
forwarding_rules() {
  {
    iptables -S FORWARD | sed -nE '/cali|KUBE|INVALID/d; s/^-A .*-j (DROP|REJECT).*/iptables has the rule "&"/p'
    if grep -qs filter /proc/net/ip_tables_names && [[ $(iptables --version) == *nf_tables* ]]; then
      iptables-legacy -S FORWARD | sed -nE '/cali|KUBE|INVALID/d; s/.* (DROP|REJECT).*/iptables-legacy has the rule "&"/p'
    fi
    nft list chains | awk '$1 == "table" {table = $2 " " $3} $1 == "chain" {chain = $2}
      /hook forward.*policy drop/ && chain != "FORWARD" {print "the chain " chain " of the nftables table " table " has the policy drop"}'
  } 2>/dev/null || true
}
