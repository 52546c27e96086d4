#!/usr/bin/env bash
# Purpose: make the kubelet request a new client certificate if the current one has expired or is missing.
# Inputs:  DISCOVERY        a kubeconfig with @@CA_DATA@@ and @@JOIN_TOKEN@@ in it
#          secret: JOIN_TOKEN, CA_DATA
# Effect:  the kubelet has a valid certificate; the token is then removed from the host

certificate=/var/lib/kubelet/pki/kubelet-client-current.pem
holds() { openssl x509 -noout -checkend 0 -in "$certificate" >/dev/null 2>&1; }

give_back_kubelet_conf
if holds; then
  echo "kubeone: the kubelet client certificate is valid"
  exit 0
fi
# The kubelet unit references this file. The kubelet reads it when it starts without a valid certificate.
bootstrap=/etc/kubernetes/bootstrap-kubelet.conf
trap 'rm -f "$bootstrap"' EXIT
DISCOVERY=${DISCOVERY//@@CA_DATA@@/$CA_DATA}
(umask 077 && printf '%s' "${DISCOVERY//@@JOIN_TOKEN@@/$JOIN_TOKEN}" >"$bootstrap")
unset JOIN_TOKEN DISCOVERY
# An unparsable certificate file would block the new one.
if ! openssl x509 -noout -in "$certificate" >/dev/null 2>&1; then rm -f "$certificate"; fi
systemctl restart kubelet
wait_until 180 "the kubelet to get its new certificate" holds || fail "the kubelet did not receive a new certificate: $(kubelet_error)" \
  "check the requests (kubectl get csr), then retry"
changed "kubelet client certificate"
