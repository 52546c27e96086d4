#!/usr/bin/env bash
# Purpose: renew the certificates of a control plane that nobody trusts: they have ended, or are of another authority.
# Inputs:  KUBEADM_CONFIG   what the cluster should be like, at the version that runs
#          NODE             name of its Node
# Effect:  new certificates and kubeconfig files, and one that the kubelet starts with; what reads its own only at its start is
#          restarted, and not waited for: it needs an etcd that has its quorum again

config=/etc/kubernetes/kubeone/kubeadm.yaml
pki=/etc/kubernetes/pki
restart_due=$KUBEONE_STATE/expired-certificates-renewed
kubelet=/var/lib/kubelet/pki/kubelet-client
write_file "$config" 0600 "$KUBEADM_CONFIG" || true

give_back_kubelet_conf
if ! openssl x509 -noout -checkend 0 -in "$kubelet-current.pem" >/dev/null; then
  # A kubelet asks the API for its next certificate with the last one. Here is the authority, and maybe no API.
  new=$kubelet-$(date +%Y-%m-%d-%H-%M-%S).pem
  (
    umask 077
    user=$(kubeadm kubeconfig user --org system:nodes --client-name "system:node:$NODE" --config "$config" 2>/dev/null)
    for part in certificate key; do sed -n "s/^ *client-$part-data: //p" <<<"$user" | base64 -d; done >"$new"
  )
  openssl x509 -noout -checkend 0 -in "$new" >/dev/null || fail "kubeadm makes no certificate for the kubelet" \
    "try it on this host: kubeadm kubeconfig user --org system:nodes --client-name system:node:$NODE --config $config"
  ln -sfn "$new" "$kubelet-current.pem"
  systemctl restart kubelet
  changed "certificate of the kubelet"
fi

others=$(other_authorities)
if [[ -n $others ]]; then
  # "kubeadm certs renew" keeps the names that a certificate has, and those may be wrong, too. Made beside the old one: what starts
  # just now must find a whole pair.
  touch "$restart_due"
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  (cd "$pki" && cp -p --parents {,front-proxy-,etcd/}ca.* "$work")
  sed "/^kind: \"\?ClusterConfiguration/a certificatesDir: $work" "$config" >"$work/kubeadm.yaml"
  while read -r certificate; do
    name=${certificate#"$pki/"}
    name=${name%.crt}
    kubeadm init phase certs "${name/\//-}" --config "$work/kubeadm.yaml" >/dev/null ||
      fail "kubeadm makes no new $certificate" "have the cluster's authority sign one, or put the authority's key into $pki; then retry"
    mv "$work/$name.key" "$pki/$name.key"
    mv "$work/$name.crt" "$pki/$name.crt"
  done <<<"$others"
fi

if [[ ! -e $restart_due ]] && ! any_ends_within 0; then exit 0; fi
touch "$restart_due"
kubeadm certs renew all --config "$config" >/dev/null
old=$(api_server)
if [[ -n $old ]]; then stop_api_server "$old"; fi
# The kernel cuts a process's name at 15 characters.
for process in kube-controller kube-scheduler; do pkill -x "$process" || true; done
rm -f "$restart_due"
changed "certificates of the control plane"
