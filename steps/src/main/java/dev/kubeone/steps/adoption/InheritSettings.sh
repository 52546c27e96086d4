#!/usr/bin/env bash
# Purpose: record what KubeOne or kubeadm left on this node. Nothing that a running process reads is changed.
# Inputs:  KUBERNETES_VERSION   the running version, or empty if the components differ
#          INHERITED            one line for each file of KubeOne, and for each setting that kubeadm does not set by default
#          RUNNING_ENCRYPTION   optional: the path of the encryption configuration in the API server's container
# Effect:  /var/lib/kubeone/inherited, a baseline of the Kubernetes files, and a copy of the encryption configuration at the
#          path that later runs give to the API server

install -d -m 700 "$KUBEONE_STATE"

if [[ -n ${RUNNING_ENCRYPTION:-} ]]; then
  # The path on the host may differ, so the file is read as the API server sees it.
  server=$(pgrep -o -x kube-apiserver) || fail "the API server is not running on this host" "start it, then retry"
  configuration=$(cat "/proc/$server/root$RUNNING_ENCRYPTION") ||
    fail "could not read the encryption configuration $RUNNING_ENCRYPTION" "restore the file, then retry"
  write_file /etc/kubernetes/pki/kubeone/encryption.yaml 0600 "$configuration"$'\n' as-it-is || true
fi

write_file "$KUBEONE_STATE/inherited" 0600 "$INHERITED" as-it-is || true

if [[ -n $KUBERNETES_VERSION && $(recorded_version) != "$KUBERNETES_VERSION" ]]; then
  record_files "$KUBERNETES_VERSION" ||
    fail "could not record the Kubernetes files" "check that /var/lib/kubeone has free space, then retry"
  changed "$(kubernetes_files | wc -l) files recorded"
fi
