#!/usr/bin/env bash
# Purpose: make this node's kubelet trust the CAs of the control planes, and replace certificates that the first CA did not sign.
# Inputs:  NODE   the node name
#          secret: CA_DATA, ca.crt of a control plane in base64
# Effect:  updates ca.crt, kubelet.conf and the client certificate, and restarts the kubelet. It requests a new serving certificate.

config=/etc/kubernetes/kubelet.conf
client=/var/lib/kubelet/pki/kubelet-client-current.pem
serving=/var/lib/kubelet/pki/kubelet-server-current.pem
restart_due=$KUBEONE_STATE/kubelet-ca-changed
kubectl=(kubectl --kubeconfig "$config" --request-timeout 10s)
umask 077
work=$(mktemp -d -p /run)
trap 'rm -rf "$work"' EXIT

signed_by_first() { SSL_CERT_DIR=/nonexistent openssl verify -no_check_time -partial_chain -CAfile <(first_ca) "$1" >/dev/null 2>&1; }
issued() { "${kubectl[@]}" get "$request" -o 'jsonpath={.status.certificate}' | base64 -d >"$work/certificate" && [[ -s $work/certificate ]]; }

# The controller manager approves a node's request for its own name.
request_client_certificate() {
  local new
  openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj "/O=system:nodes/CN=system:node:$NODE" \
    -keyout "$work/key" -out "$work/request" 2>/dev/null
  request=$("${kubectl[@]}" create --validate=false -o name -f - <<END
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {generateName: csr-}
spec:
  signerName: kubernetes.io/kube-apiserver-client-kubelet
  usages: [digital signature, client auth]
  request: $(base64 -w 0 "$work/request")
END
  )
  wait_until 120 "the kubelet's client certificate" issued ||
    fail "$request was not signed" "check it with kubectl describe $request, and check the controller manager; then retry"
  signed_by_first "$work/certificate" ||
    fail "the controller manager signed $request with another CA" "remove its cluster-signing flags from the manifest, then retry"
  new=${client%current.pem}$(date +%Y-%m-%d-%H-%M-%S).pem
  cat "$work/certificate" "$work/key" >"$new"
  sync "$new"
  ln -sfn "$new" "$client"
  changed "kubelet client certificate"
}

base64 -d <<<"$CA_DATA" >"$work/ca.crt"
# shellcheck disable=SC2154 # of pki/bundle.sh
if [[ $(<"$work/ca.crt") != "$(<"$cluster_ca")" ]]; then
  touch "$restart_due"
  write_file "$cluster_ca" 0644 "$(<"$work/ca.crt")"$'\n' as-it-is || true
fi
embed_cas
if ! signed_by_first "$client" || grep -q client-certificate-data "$config"; then
  touch "$restart_due"
  request_client_certificate
  write_file "$config" 0600 "$(sed -E "s#^( *client-(certificate|key))-data:.*#\1: $client#" "$config")"$'\n' as-it-is || true
fi
if [[ -e $serving ]] && ! signed_by_first "$serving"; then
  touch "$restart_due"
  remove_file "$serving"
fi
if [[ ! -e $restart_due ]]; then exit 0; fi

unit_does restart kubelet
wait_until 60 "the kubelet" curl -fs --noproxy '*' --max-time 3 http://127.0.0.1:10248/healthz ||
  fail "the kubelet is not healthy; $(kubelet_error)" "run journalctl -u kubelet on the host, then retry"
# InstallKeys.sh has restarted those of a control plane.
if [[ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ]]; then restart_credential_users; fi
wait_until 60 "the API to accept the kubelet's certificate" "${kubectl[@]}" get node "$NODE" ||
  fail "the kubelet cannot use the API: $("${kubectl[@]}" get node "$NODE" 2>&1 | tail -1)" "check the API endpoint, then retry"
rm -f "$restart_due"
changed "kubelet restarted"
