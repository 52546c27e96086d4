#!/usr/bin/env bash
# Purpose: restore the uploaded snapshot into a new data directory. The running member is not affected.
# Inputs:  WORK              the work directory, with snapshot.db
#          NAME, PEER_URL    this member
#          INITIAL_CLUSTER   all members, as NAME=URL,…
#          TOKEN             determines the new cluster and member IDs
#          BUMP              added to the revision
#          UNENCRYPTED       true if the next apply must encrypt the Secrets
#          KUBEADM_CONFIG    only on a host that has no control plane yet
#          WORK/files has lines of "PATH BASE64" with paths relative to /etc/kubernetes/pki
# Effect:  WORK/data and WORK/pki

rm -rf "$WORK/data" "$WORK/pki"
install -d -m 755 "$WORK/pki"
while read -r path content; do
  mode=600
  if [[ $path == *.crt ]]; then mode=644; fi
  base64 -d <<<"$content" | install -D -m "$mode" /dev/stdin "$WORK/pki/$path"
done <"$WORK/files"
if [[ $UNENCRYPTED == true ]]; then touch "$WORK/unencrypted"; fi
if [[ -n ${KUBEADM_CONFIG:-} ]]; then printf '%s' "$KUBEADM_CONFIG" >"$WORK/kubeadm.yaml"; fi

remove_scratch
image=$(etcd_image)
find_snapshot_tool "$image"
# Marking the old revisions as compacted ends every watch, so all clients list again.
# shellcheck disable=SC2153,SC2154 # an input, and variables of etcd/snapshot-tool.sh
in_image "$tool_image" "$tool_name" snapshot restore /work/snapshot.db --data-dir /work/data \
  --name "$NAME" --initial-cluster "$INITIAL_CLUSTER" \
  --initial-advertise-peer-urls "$PEER_URL" --initial-cluster-token "$TOKEN" --bump-revision "$BUMP" --mark-compacted ||
  fail "etcdutl could not restore the snapshot: $(scratch_error)" "fix the cause and retry, or cancel and restore another backup; nothing was stopped"
sync -f "$WORK"
changed "snapshot restored into $WORK/data"
