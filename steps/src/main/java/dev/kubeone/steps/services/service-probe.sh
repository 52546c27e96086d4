#!/usr/bin/env bash
# Purpose: functions that probe a Service from this node and inspect kube-proxy's rules for it.
# Inputs:  none
# Effect:  none by itself

# service_address <network> <number>: prints that address in the Service subnet, in brackets for IPv6. Prints nothing for an
# unusual subnet notation.
service_address() {
  local a b c d
  case $1 in
    *::/*) printf '[%s%x]' "${1%/*}" "$2" ;;
    *.*)
      IFS=. read -r a b c d <<<"${1%/*}"
      echo "$a.$b.$c.$((d + $2))"
      ;;
  esac
}

# ask_api <url> <options of curl…>: succeeds on any HTTP response. Otherwise prints the reason and returns curl's exit code:
# 7 if the connection was refused, 28 on a timeout. No --retry: it retries a 5xx response and then fails to truncate /dev/null.
ask_api() {
  local output code=0
  output=$(curl -ksS --noproxy '*' --max-time 5 -o /dev/null "${@:2}" "$1" 2>&1) || code=$?
  if ((code != 0)); then curl_reason "$output"; fi
  return "$code"
}

# proxy_mode <process of kube-proxy>: prints the mode in which it runs, which may not be the one in its ConfigMap.
proxy_mode() {
  local address=127.0.0.1:10249 text='' config=/proc/$1/root/var/lib/kube-proxy/config.conf
  if [[ -r $config ]]; then text=$(<"$config"); fi
  if [[ $text =~ metricsBindAddress:\ *[\"\']?([][0-9a-f.:]+:[0-9]+) ]]; then address=${BASH_REMATCH[1]}; fi
  curl -fs --noproxy '*' --max-time 3 "http://$address/proxyMode"
}

# service_rules_missing <address>: succeeds only if kube-proxy's rules were read and do not route the address. They are read with
# the binaries of kube-proxy's own image, which use the same iptables backend as kube-proxy.
service_rules_missing() {
  local address=${1//[][]/} save=iptables-save family=ip process mode rules
  if [[ $address == *:* ]]; then save=ip6tables-save family=ip6; fi
  process=$(pgrep -xo kube-proxy) || return 1
  mode=$(proxy_mode "$process") || return 1
  case $mode in
    iptables | ipvs)
      rules=$(timeout 5 nsenter -t "$process" -m "$save" -t nat 2>/dev/null) || return 1
      if [[ ! $rules =~ -A\ OUTPUT\ [^$'\n']*-j\ KUBE-SERVICES ]]; then return 0; fi
      if [[ $mode == ipvs ]]; then
        rules=$(ip -o address show) || return 1
        [[ $rules != *" $address/"* ]]
      else
        # The Service's own chain names the address too, but only this rule leads to that chain.
        [[ $rules != *"-A KUBE-SERVICES -d $address/"* ]]
      fi
      ;;
    nftables)
      rules=$(timeout 5 nsenter -t "$process" -m nft list tables 2>/dev/null) || return 1
      if [[ $rules != *"table $family kube-proxy"* ]]; then return 0; fi
      rules=$(timeout 5 nsenter -t "$process" -m nft list table "$family" kube-proxy 2>/dev/null) || return 1
      [[ $rules != *"$address . tcp . 443"* || $rules != *'jump services'* ]]
      ;;
    *) return 1 ;;
  esac
}
