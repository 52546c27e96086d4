#!/usr/bin/env bash
# Purpose: renew control plane certificates that have expired or are signed by another CA.
# Inputs:  KUBEADM_CONFIG   the desired configuration, at the running version
#          NODE             the Node name
# Effect:  new certificates and kubeconfig files, including the kubelet's client certificate. Components that read them only
#          at startup are restarted but not waited for, because they need etcd to regain quorum.

config=/etc/kubernetes/kubeone/kubeadm.yaml
pki=/etc/kubernetes/pki
restart_due=$KUBEONE_STATE/expired-certificates-renewed
kubelet=/var/lib/kubelet/pki/kubelet-client
write_file "$config" 0600 "$KUBEADM_CONFIG" || true

give_back_kubelet_conf
if ! openssl x509 -noout -checkend 0 -in "$kubelet-current.pem" >/dev/null; then
  # The kubelet needs a valid certificate and the API to rotate it. The API may be unavailable, but this host has the CA key.
  new=$kubelet-$(date +%Y-%m-%d-%H-%M-%S).pem
  (
    umask 077
    user=$(kubeadm kubeconfig user --org system:nodes --client-name "system:node:$NODE" --config "$config" 2>/dev/null)
    for part in certificate key; do sed -n "s/^ *client-$part-data: //p" <<<"$user" | base64 -d; done >"$new"
  )
  openssl x509 -noout -checkend 0 -in "$new" >/dev/null || fail "kubeadm did not generate a certificate for the kubelet" \
    "run this on the host to see the error: kubeadm kubeconfig user --org system:nodes --client-name system:node:$NODE --config $config"
  ln -sfn "$new" "$kubelet-current.pem"
  systemctl restart kubelet
  changed "kubelet client certificate"
fi

others=$(other_authorities)
if [[ -n $others ]]; then
  # "kubeadm certs renew" keeps a certificate's names, which may also be wrong. Generate each pair in another directory, so that
  # a starting component always finds a complete pair.
  touch "$restart_due"
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  (cd "$pki" && cp -p --parents {,front-proxy-,etcd/}ca.* "$work")
  sed "/^kind: \"\?ClusterConfiguration/a certificatesDir: $work" "$config" >"$work/kubeadm.yaml"
  while read -r certificate; do
    name=${certificate#"$pki/"}
    name=${name%.crt}
    kubeadm init phase certs "${name/\//-}" --config "$work/kubeadm.yaml" >/dev/null ||
      fail "kubeadm could not generate a new $certificate" "sign one with the cluster CA or copy the CA key to $pki, then retry"
    mv "$work/$name.key" "$pki/$name.key"
    mv "$work/$name.crt" "$pki/$name.crt"
  done <<<"$others"
fi

if [[ ! -e $restart_due ]] && ! any_ends_within 0; then exit 0; fi
touch "$restart_due"
kubeadm certs renew all --config "$config" >/dev/null
follow_bundle
respawn kube-apiserver kube-controller-manager kube-scheduler
restart_credential_users
rm -f "$restart_due"
changed "control plane certificates"
