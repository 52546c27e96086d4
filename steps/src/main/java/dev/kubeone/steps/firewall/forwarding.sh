#!/usr/bin/env bash
# Purpose: a function that lists the rules that prevent a host from forwarding pod traffic.
# Inputs:  none
# Effect:  none

# forwarding_rules: prints one sentence per rule. CNI plugins append their rules to the iptables FORWARD chain. These override
# the chain's policy, but not an earlier rule or another table.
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
