#!/usr/bin/env bash
# Purpose: let the kubelet of a node ask for a new certificate when its own has ended or is lost.
# Inputs:  DISCOVERY        a kubeconfig with @@CA_DATA@@ and @@JOIN_TOKEN@@ in it
#          secret: JOIN_TOKEN, CA_DATA
# Effect:  the kubelet has a certificate that holds; the token is on the host only until then

certificate=/var/lib/kubelet/pki/kubelet-client-current.pem
holds() { openssl x509 -noout -checkend 0 -in "$certificate" >/dev/null 2>&1; }

give_back_kubelet_conf
if holds; then
  echo "kubeone: the kubelet's certificate holds"
  exit 0
fi
# The kubelet's unit names this file. It is read when the kubelet starts without a certificate that holds.
bootstrap=/etc/kubernetes/bootstrap-kubelet.conf
trap 'rm -f "$bootstrap"' EXIT
DISCOVERY=${DISCOVERY//@@CA_DATA@@/$CA_DATA}
(umask 077 && printf '%s' "${DISCOVERY//@@JOIN_TOKEN@@/$JOIN_TOKEN}" >"$bootstrap")
unset JOIN_TOKEN DISCOVERY
# What is no certificate at all would be in the way of the new one.
if ! openssl x509 -noout -in "$certificate" >/dev/null 2>&1; then rm -f "$certificate"; fi
systemctl restart kubelet
wait_until 180 "the kubelet to get its new certificate" holds || fail "the kubelet gets no new certificate: $(kubelet_error)" \
  "see the requests: kubectl get csr; then retry"
changed "certificate of the kubelet"
