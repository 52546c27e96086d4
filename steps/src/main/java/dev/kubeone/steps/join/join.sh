#!/usr/bin/env bash
# Purpose: join this host to the cluster, as a control plane or as a worker.
# Inputs:  KUBEADM_CONFIG   content of the join configuration
#          DISCOVERY        content of the kubeconfig that it names, with @@CA_DATA@@ and @@JOIN_TOKEN@@ in it
#          API_SERVER       address of this host's own API server; empty for workers
#          AUDIT_POLICY, … API_SERVER_FILE_<n>   files of the API server, where wanted: see write_api_server_files
#          secret: JOIN_TOKEN, CA_DATA; for control planes PKI_ARCHIVE, the shared certificates as a base64 tar
# Effect:  the node is a member; a half-made membership of ours, left by a crash or a failure, is cleared first

if [[ -e $KUBEONE_STATE/joined ]]; then
  if [[ -e /etc/kubernetes/kubelet.conf || -d /var/lib/etcd/member ]]; then
    echo "kubeone: the host is a member already"
    exit 0
  fi
  # Somebody has reset the host with kubeadm, which leaves our mark.
  mv "$KUBEONE_STATE/joined" "$KUBEONE_STATE/joins-again"
fi
if [[ -e $KUBEONE_STATE/join-started ]]; then
  clear_attempt
elif [[ -e /etc/kubernetes/kubelet.conf || -d /var/lib/etcd/member ]]; then
  fail "there is a cluster on this host that kubeone did not make" "take the host out of the manifest, or reset it"
fi
write_api_server_files
try_kubelet_flags
remove_earlier_node
rm -rf "$KUBEONE_STATE/record" # of an earlier node
touch "$KUBEONE_STATE/join-started"
if [[ -n ${PKI_ARCHIVE:-} ]]; then
  install -d -m 755 /etc/kubernetes/pki
  base64 -d <<<"$PKI_ARCHIVE" | tar -C /etc/kubernetes/pki -xf -
fi
# kubeadm gives all kubelets the file of the first control plane. A host that lacks it, having no systemd-resolved, starts no pod.
resolver=/etc/resolv.conf
if systemctl is-active --quiet systemd-resolved; then resolver=/run/systemd/resolve/resolv.conf; fi
printf -v resolver '%s\n' 'apiVersion: kubelet.config.k8s.io/v1beta1' 'kind: KubeletConfiguration' "resolvConf: $resolver"
write_file /etc/kubernetes/kubelet.conf.d/05-kubeone-resolver.conf 0600 "$resolver" || true
config=/etc/kubernetes/kubeone/join.yaml
write_file "$config" 0600 "$KUBEADM_CONFIG" || true
# In memory only: it holds the token.
discovery=/run/kubeone-discovery.conf
said=$(mktemp)
trap 'rm -f "$discovery" "$said"' EXIT
DISCOVERY=${DISCOVERY//@@CA_DATA@@/$CA_DATA}
(umask 077 && printf '%s' "${DISCOVERY//@@JOIN_TOKEN@@/$JOIN_TOKEN}" >"$discovery")
unset JOIN_TOKEN PKI_ARCHIVE DISCOVERY

before=$(api_server_starts)
kubeadm join --config "$config" "--ignore-preflight-errors=$(spared_checks)" > >(tee "$said") 2>&1 &
joining=$!
# The kubelet of a control plane asks its own API server for a certificate, before that server runs.
# It then waits longer and longer between attempts, and so do its watches. Restarted when there is
# somebody to ask, it has all at once.
server_ready() { [[ $(curl -ks --noproxy '*' --max-time 2 -o /dev/null -w '%{http_code}' "$API_SERVER/readyz") =~ ^(200|401|403)$ ]]; }
if [[ -n $API_SERVER ]]; then
  await_kubeadm "$joining" "$before" server_ready
  # Not asked again: the second answer of a server that has just started may take longer than the first.
  if kill -0 "$joining" 2>/dev/null; then systemctl restart kubelet; fi
fi
if ! wait "$joining"; then
  why_kubeadm_failed "$said" ${API_SERVER:+server_ready}
  # Until the old kubelet has been silent for 50 seconds its node counts as Ready, and no other may have its name. A worker has no
  # right to ask for that: the next attempt finds out.
  if [[ -e $KUBEONE_STATE/joins-again ]]; then read -rt 20 <> <(:) || true; fi
  exit 1
fi
touch "$KUBEONE_STATE/joined"
rm -f "$KUBEONE_STATE/join-started" "$KUBEONE_STATE/joins-again"
changed "joined the cluster"
