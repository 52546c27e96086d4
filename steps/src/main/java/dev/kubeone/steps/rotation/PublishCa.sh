#!/usr/bin/env bash
# Purpose: give this control plane's CAs to joining nodes, aggregated API servers and pods.
# Inputs:  none
# Effect:  updates the ConfigMaps cluster-info and extension-apiserver-authentication, and waits for kube-root-ca.crt

pki=/etc/kubernetes/pki
set_field kube-public cluster-info kubeconfig certificate-authority-data "$(base64 -w 0 $pki/ca.crt)"

# API servers add their CAs to this ConfigMap, but remove a CA only when it has expired.
set_key kube-system extension-apiserver-authentication client-ca-file "$(<$pki/ca.crt)"
set_key kube-system extension-apiserver-authentication requestheader-client-ca-file "$(<$pki/front-proxy-ca.crt)"

outdated_namespaces() {
  as_admin get configmaps --all-namespaces --field-selector metadata.name=kube-root-ca.crt \
    -o go-template='{{range .items}}{{.metadata.namespace}} {{index .data "ca.crt" | urlquery}}{{"\n"}}{{end}}' |
    awk -v wanted="$wanted" '$2 != wanted {print $1}'
}
published() { local names; names=$(outdated_namespaces) && [[ -z $names ]]; }
wanted=$(as_admin create configmap x --from-file=ca=$pki/ca.crt --dry-run=client -o go-template='{{.data.ca | urlquery}}')
wait_until 180 "the controller manager to publish the CAs" published ||
  fail "the ConfigMap kube-root-ca.crt differs from $pki/ca.crt in: $(outdated_namespaces | head -5 | paste -sd ' ')" \
    "check the controller manager and its flag root-ca-file, then retry"
