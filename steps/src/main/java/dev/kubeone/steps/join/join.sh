#!/usr/bin/env bash
# Purpose: join this host to the cluster, as a control plane or as a worker.
# Inputs:  KUBEADM_CONFIG   content of the join configuration
#          DISCOVERY        content of the kubeconfig that it references, containing @@CA_DATA@@ and @@JOIN_TOKEN@@
#          API_SERVER       address of this host's local API server; empty for workers
#          AUDIT_POLICY, … API_SERVER_FILE_<n>   optional API server files, see write_api_server_files
#          KUBEADM_PATCH_<n>   see kubeadm/patches.sh
#          secret: JOIN_TOKEN, CA_DATA; for control planes PKI_ARCHIVE, the shared certificates as a base64 tar
# Effect:  the node is a cluster member. A crashed or failed attempt of this script is cleaned up first.

if [[ -e $KUBEONE_STATE/joined ]]; then
  if [[ -e /etc/kubernetes/kubelet.conf || -d /var/lib/etcd/member ]]; then
    echo "kubeone: the host is already a member"
    exit 0
  fi
  # The host was reset with kubeadm, which does not remove the marker.
  mv "$KUBEONE_STATE/joined" "$KUBEONE_STATE/joins-again"
fi
if [[ -e $KUBEONE_STATE/join-started ]]; then
  clear_attempt
elif [[ -e /etc/kubernetes/kubelet.conf || -d /var/lib/etcd/member ]]; then
  fail "this host has a cluster that kubeone did not create" "remove the host from the manifest, or adopt its cluster with apply --adopt"
fi
write_api_server_files
write_patches
try_kubelet_flags
remove_earlier_node
rm -rf "$KUBEONE_STATE"/{record,files-before} # left by a previous node
touch "$KUBEONE_STATE/join-started"
if [[ -n ${PKI_ARCHIVE:-} ]]; then
  unpack_pki "$PKI_ARCHIVE"
  rm -f "$KUBEONE_STATE/etcd-generation"
  if [[ -e /etc/kubernetes/pki/etcd-generation ]]; then mv /etc/kubernetes/pki/etcd-generation "$KUBEONE_STATE/"; fi
fi
# kubeadm gives all kubelets the resolvConf path of the first control plane. A host without systemd-resolved lacks that file and
# cannot start pods.
resolver=/etc/resolv.conf
if systemctl is-active --quiet systemd-resolved; then resolver=/run/systemd/resolve/resolv.conf; fi
printf -v resolver '%s\n' 'apiVersion: kubelet.config.k8s.io/v1beta1' 'kind: KubeletConfiguration' "resolvConf: $resolver"
write_file /etc/kubernetes/kubelet.conf.d/05-kubeone-resolver.conf 0600 "$resolver" || true
# The shared kubelet configuration of an adopted cluster lacks this until its first upgrade.
request_serving_certificate
config=/etc/kubernetes/kubeone/join.yaml
write_file "$config" 0600 "$KUBEADM_CONFIG" || true
# Keep the file in memory because it contains the token.
discovery=/run/kubeone-discovery.conf
said=$(mktemp)
trap 'rm -f "$discovery" "$said"' EXIT
DISCOVERY=${DISCOVERY//@@CA_DATA@@/$CA_DATA}
(umask 077 && printf '%s' "${DISCOVERY//@@JOIN_TOKEN@@/$JOIN_TOKEN}" >"$discovery")
unset JOIN_TOKEN PKI_ARCHIVE DISCOVERY

before=$(api_server_starts)
kubeadm join --config "$config" "--ignore-preflight-errors=$(spared_checks)" > >(tee "$said") 2>&1 &
joining=$!
# The kubelet of a control plane requests a certificate from its local API server before that server is running, and its retries
# and watches back off. Restarting it once the API server is ready avoids the delay.
server_ready() { [[ $(curl -ks --noproxy '*' --max-time 2 -o /dev/null -w '%{http_code}' "$API_SERVER/readyz") =~ ^(200|401|403)$ ]]; }
if [[ -n $API_SERVER ]]; then
  await_kubeadm "$joining" "$before" server_ready
  # Do not probe again: a server that has just started may be slower to respond the second time.
  if kill -0 "$joining" 2>/dev/null; then systemctl restart kubelet; fi
fi
if ! wait "$joining"; then
  why_kubeadm_failed "$said" ${API_SERVER:+server_ready}
  # The old node stays Ready, and blocks its name, for 50 seconds after its kubelet stops. A worker is not authorized to check
  # that, so wait and let the next attempt find out.
  if [[ -e $KUBEONE_STATE/joins-again ]]; then sleep 20; fi
  exit 1
fi
if [[ -n $API_SERVER ]]; then follow_bundle; fi
flush_node
touch "$KUBEONE_STATE/joined"
rm -f "$KUBEONE_STATE/join-started" "$KUBEONE_STATE/joins-again"
changed "joined the cluster"
