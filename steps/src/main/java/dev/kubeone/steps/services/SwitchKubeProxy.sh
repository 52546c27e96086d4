#!/usr/bin/env bash
# Purpose: restart this node's kube-proxy in the mode that its ConfigMap has, and check that Services still work.
# Inputs:  NODE       the node name
#          FROM, TO   the previous and the new mode
#          SERVICES   the Service subnet
# Effect:  recreates kube-proxy's pod, and removes the rules of the previous mode. Open connections through IPVS are closed.

# Those of kube-proxy. KUBE-FIREWALL, KUBE-KUBELET-CANARY and KUBE-IPTABLES-HINT belong to the kubelet.
chains='KUBE-((EXTERNAL-)?SERVICES|NODE-?PORTS?|POSTROUTING|MARK-MASQ|FORWARD|LOAD-BALANCER|SOURCE-RANGES-FIREWALL|(PROXY|IPVS|SVC|SVL|SEP|FW|EXT)-[A-Z0-9-]+)'
api=https://$(service_address "$SERVICES" 1)/livez
dns=http://$(service_address "$SERVICES" 10):9153/metrics

# reaches <process> <url>: from the network of that process. A pod that has exited has nothing to lose.
reaches() { [[ ! -d /proc/$1 ]] || nsenter --net="/proc/$1/ns/net" curl -ks --noproxy '*' --max-time 2 -o /dev/null "$2"; }

# find_probes: a NetworkPolicy or the DNS cache may block a probe, so only those count that work before the change.
find_probes() {
  local process tries=0
  probes=("1 $api")
  if reaches 1 "$dns"; then probes+=("1 $dns"); fi
  for process in $(pgrep -x pause); do
    if [[ /proc/$process/ns/net -ef /proc/1/ns/net ]]; then continue; fi
    if reaches "$process" "$api"; then probes+=("$process $api") && return 0; fi
    if ((++tries == 3)); then return 0; fi
  done
}

# runs_in_mode <a process that does not count, or "">
runs_in_mode() { proxy=$(pgrep -xn kube-proxy) && [[ $proxy != "$1" && $(proxy_mode "$proxy") == "$TO" ]]; }

# give_up <why>: adds the last error in kube-proxy's log, which puts a long one on the next line
give_up() {
  local said
  said=$(tail -qn 50 /var/log/pods/kube-system_kube-proxy-*/kube-proxy/*.log 2>/dev/null | sort |
    sed -nE '/err=<$/{N; s/<\n[^ ]+ [a-z]+ [FP] \s*//}; s/.* E[0-9]{4} [^]]*\] //p' | tail -1 || true)
  fail --decision "$1${said:+; kube-proxy reports: ${said:0:300}}" "check its log: kubectl -n kube-system logs -l k8s-app=kube-proxy --prefix"
}

restart_proxy() {
  local previous
  previous=$(pgrep -xn kube-proxy || true)
  deploy_again k8s-app=kube-proxy
  wait_until 120 "kube-proxy to start in $TO mode" runs_in_mode "$previous" || give_up "kube-proxy did not start in $TO mode"
  changed "kube-proxy runs in $TO mode"
}

# The binaries of kube-proxy's image use the same iptables backend as kube-proxy.
in_proxy() { timeout 60 nsenter -t "$proxy" -m "$@"; }

# remove_chains <iptables or ip6tables>: a chain stays if the rule of another program leads to it, as portmap's may.
remove_chains() {
  local table rules ours used
  for table in nat filter mangle; do
    # A host without IPv6 or without this table has no such rules.
    rules=$(in_proxy "$1-save" -t "$table" 2>/dev/null) || continue
    used=$(sed -nE "/^-A ($chains|(PRE|POST)ROUTING|INPUT|FORWARD|OUTPUT) /d; s/.* -[jg] ($chains)( .*)?$/\1/p" <<<"$rules")
    ours=$(sed -nE "s/^:($chains) .*/\1/p" <<<"$rules" | grep -vxF -e "$used" || true)
    if [[ -z $ours ]]; then continue; fi
    {
      echo "*$table"
      sed -E 's/.*/:& - [0:0]/' <<<"$ours"
      sed -nE "s/^-A (((PRE|POST)ROUTING|INPUT|FORWARD|OUTPUT) .*-j $chains)$/-D \1/p" <<<"$rules"
      sed -E 's/^/-X /' <<<"$ours"
      echo COMMIT
    } | in_proxy "$1-restore" --noflush --wait || give_up "could not remove the rules of $FROM mode from the $table table"
    changed "rules of $FROM mode removed"
  done
}

find_probes
runs_in_mode "" || restart_proxy
if [[ $TO == nftables ]]; then
  # At its start, kube-proxy removes most rules of the other modes. In those modes, it removes its nftables tables.
  remove_chains iptables
  remove_chains ip6tables
elif [[ $FROM != nftables ]]; then
  # iptables and IPVS mode share chains, so kube-proxy can only remove the rules of both. It writes its own again when it starts.
  in_proxy kube-proxy --cleanup || echo "kube-proxy --cleanup reported an error; checking the result"
  restart_proxy
  if [[ $FROM == ipvs ]] && ip link show kube-ipvs0 >/dev/null 2>&1; then give_up "the interface kube-ipvs0 was not removed"; fi
fi
for probe in "${probes[@]}"; do
  if [[ ${probe% *} == 1 ]]; then client='the host'; else client='a pod'; fi
  wait_until 45 "a response from ${probe#* }" reaches "${probe% *}" "${probe#* }" || give_up "$client cannot reach ${probe#* } in $TO mode"
done
