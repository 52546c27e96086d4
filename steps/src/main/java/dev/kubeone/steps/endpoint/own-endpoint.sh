#!/usr/bin/env bash
# Purpose: functions that let the first control plane start without its load balancer, which sends no traffic to a
#          backend until it has been healthy for a while.
# Inputs:  ENDPOINT, ENDPOINT_PORT   the API endpoint that other hosts use; empty for none
# Effect:  none by itself

redirect_comment="kubeone: until the endpoint answers"

# redirect_endpoint: sends this host's traffic for the endpoint to its local API server.
redirect_endpoint() {
  local address program
  for address in $(getent ahosts "${ENDPOINT:-}" | awk '{print $1}' | sort -u); do
    program=iptables
    if [[ $address == *:* ]]; then program=ip6tables; fi
    if [[ -z $(ip -o address show to "$address" 2>/dev/null) ]] && command -v "$program" >/dev/null; then
      "$program" -w 10 -t nat -I OUTPUT -p tcp -d "$address" --dport "${ENDPOINT_PORT:-6443}" \
        -m comment --comment "$redirect_comment" -j REDIRECT --to-ports 6443 2>/dev/null || true
    fi
  done
}

# end_redirect: finds the rules by their comment, because the endpoint's addresses may have changed.
end_redirect() {
  local program rule
  for program in iptables ip6tables; do
    # A host without the program or the table has no rules. xargs keeps the quoted comment together.
    while read -r _ rule; do
      xargs "$program" -w 10 -t nat -D <<<"$rule"
    done < <("$program" -w 10 -t nat -S OUTPUT 2>/dev/null | grep -F "$redirect_comment" || true)
  done
}

# ask_endpoint: prints the HTTP status or the connection error. Only the cluster CA is trusted.
ask_endpoint() {
  local address=$ENDPOINT
  if [[ $address == *:* ]]; then address="[$address]"; fi
  curl -sS --noproxy '*' --cacert /etc/kubernetes/pki/ca.crt --max-time 3 -o /dev/null -w '%{http_code}' \
    "https://$address:${ENDPOINT_PORT:-6443}/readyz" 2>&1 | sed -E '1!d; s/.*curl: \([0-9]+\) //' || true
}

# behind_endpoint: whether the endpoint forwards to an API server of this cluster
behind_endpoint() { [[ $(ask_endpoint) =~ ^(200|401|403)$ ]]; }

# replaced: whether a newer run has started on this host
replaced() { [[ -n $(find "$KUBEONE_STATE/fences" -type f -newer "${0%/*}/started" 2>/dev/null) ]]; }

endpoint_or_replaced() { replaced || behind_endpoint; }

# await_endpoint: all kubelets need the endpoint from this point on. A newer run stops the wait.
await_endpoint() {
  if [[ -z ${ENDPOINT:-} ]] || behind_endpoint; then return 0; fi
  echo "kubeone: waiting for $ENDPOINT:${ENDPOINT_PORT:-6443} to forward to this API server (up to 8 minutes): $(ask_endpoint)"
  only_waits
  wait_until 480 "$ENDPOINT:${ENDPOINT_PORT:-6443} to forward to this API server" endpoint_or_replaced ||
    fail --decision "the API server is running, but $ENDPOINT:${ENDPOINT_PORT:-6443} does not forward to it: $(ask_endpoint)" \
      "check that the load balancer has this host as a backend on port 6443 and passes TLS through, that its health check passes, and that it lets the host reach itself; then retry"
  if replaced; then fail "a newer run has taken over this host" "follow the newer run"; fi
  works_again
}
