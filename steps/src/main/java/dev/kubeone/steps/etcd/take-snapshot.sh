#!/usr/bin/env bash
# Purpose: take a snapshot of this host's etcd member and inspect it with etcdutl.
# Inputs:  NAME            file name without extension
#          WITHOUT_QUORUM  optional; true to accept a member that has no quorum
# Effect:  /var/lib/kubeone/snapshots/NAME.db, readable only by root; prints bytes=, sha256=, status={json}

umask 077
folder=/var/lib/kubeone/snapshots
pki=/etc/kubernetes/pki/etcd
image=$(sed -n 's/^ *image: *"\{0,1\}\([^" ]*\).*/\1/p' /etc/kubernetes/manifests/etcd.yaml | head -n 1)
mkdir -p "$folder"
find "$folder" -type f -mmin +60 -delete

if [[ $(ask_etcd "/health?exclude=NOSPACE&serializable=${WITHOUT_QUORUM:-false}" || true) != *'"health":"true"'* ]]; then
  echo "etcd on this host is not healthy" >&2
  exit 1
fi

# The member's directory can be anywhere, so etcd is asked for the size.
used=$(etcd_status dbSize)
used=$((used / 1024))
free=$(df -Pk "$folder" | awk 'NR == 2 { print $4 }')
if [ "$free" -lt $((used + used / 4 + 100000)) ]; then
  echo "$folder has $((free / 1024)) MB free, but the snapshot may need $((used / 1024)) MB" >&2
  exit 1
fi

find_snapshot_tool "$image"

# kubeadm does not install the etcd tools on hosts. Run them from the etcd image, which contains nothing else.
# shellcheck disable=SC2154 # of snapshot-tool.sh
tool() {
  ctr -n k8s.io run --rm --net-host --mount "type=bind,src=$folder,dst=/snapshots,options=rbind:rw" \
    --mount "type=bind,src=$pki,dst=/pki,options=rbind:ro" "$tool_image" "kubeone-snapshot-$$-$RANDOM" "$@" \
    2> >(grep -v 'level=warning' >&2)
}
rm -f "$folder/$NAME.db" "$folder/$NAME.db.part"
tool etcdctl --endpoints https://127.0.0.1:2379 --cacert /pki/ca.crt --cert /pki/healthcheck-client.crt \
  --key /pki/healthcheck-client.key --command-timeout 9m snapshot save "/snapshots/$NAME.db" >/dev/null
# shellcheck disable=SC2154 # of snapshot-tool.sh
status=$(tool "$tool_name" snapshot status "/snapshots/$NAME.db" -w json)
printf 'bytes=%s\n' "$(stat -c %s "$folder/$NAME.db")"
printf 'sha256=%s\n' "$(sha256sum "$folder/$NAME.db" | cut -d ' ' -f 1)"
printf 'status=%s\n' "$status"
