#!/usr/bin/env bash
# Purpose: functions with which the first control plane starts without the load balancer in front of it, which sends
#          nothing to a server that it has not seen healthy for a while.
# Inputs:  ENDPOINT, ENDPOINT_PORT   of the API as all others reach it; empty for none
# Effect:  none by itself

# endpoint_rules <-I|-D>: what this host sends to the endpoint goes to its own API server, or no longer.
endpoint_rules() {
  local address program
  for address in $(getent ahosts "${ENDPOINT:-}" | awk '{print $1}' | sort -u); do
    program=iptables
    if [[ $address == *:* ]]; then program=ip6tables; fi
    if [[ -z $(ip -o address show to "$address" 2>/dev/null) ]] && command -v "$program" >/dev/null; then
      "$program" -w 10 -t nat "$1" OUTPUT -p tcp -d "$address" --dport "${ENDPOINT_PORT:-6443}" \
        -m comment --comment "kubeone: until the endpoint answers" -j REDIRECT --to-ports 6443 2>/dev/null || true
    fi
  done
}

# ask_endpoint: prints the status that it answers with, or why it does not. Only the cluster's own certificate counts.
ask_endpoint() {
  local address=$ENDPOINT
  if [[ $address == *:* ]]; then address="[$address]"; fi
  curl -sS --noproxy '*' --cacert /etc/kubernetes/pki/ca.crt --max-time 3 -o /dev/null -w '%{http_code}' \
    "https://$address:${ENDPOINT_PORT:-6443}/readyz" 2>&1 | sed -E '1!d; s/.*curl: \([0-9]+\) //' || true
}

# behind_endpoint: whether the endpoint leads to an API server of this cluster
behind_endpoint() { [[ $(ask_endpoint) =~ ^(200|401|403)$ ]]; }

# replaced: whether a newer run has begun to work on this host
replaced() { [[ -n $(find "$KUBEONE_STATE/fences" -type f -newer "${0%/*}/started" 2>/dev/null) ]]; }

endpoint_or_replaced() { replaced || behind_endpoint; }

# await_endpoint: the kubelets of all hosts need it from now on. A newer run ends the wait.
await_endpoint() {
  if [[ -z ${ENDPOINT:-} ]] || behind_endpoint; then return 0; fi
  echo "kubeone: waiting for $ENDPOINT:${ENDPOINT_PORT:-6443} to lead to this API server, for eight minutes at most: $(ask_endpoint)"
  only_waits
  wait_until 480 "$ENDPOINT:${ENDPOINT_PORT:-6443} to lead to this API server" endpoint_or_replaced ||
    fail --decision "the API server runs, and $ENDPOINT:${ENDPOINT_PORT:-6443} does not lead to it: $(ask_endpoint)" \
      "see that the load balancer has this host as a backend on port 6443 and passes TLS through, that its health check passes, and that it lets the host reach itself; then retry"
  if replaced; then fail "a newer run works on this host" "follow that one"; fi
  works_again
}
