#!/usr/bin/env bash
# Purpose: replace the data of this host's stopped etcd member with the prepared data.
# Inputs:  NODE         the node name
#          WORK         contains the prepared data, the backup's API server files, and the encryption configuration to use, if any
#          KEPT         the directory for the previous data
#          GENERATION   the number that marks this data as newer than that of former members
# Effect:  /var/lib/etcd/member is the prepared data; the previous data and encryption configuration are in KEPT

if [[ -e $WORK/replaced ]]; then exit 0; fi
if [[ ! -d $WORK/data/member ]]; then
  fail --decision "the prepared data in $WORK is missing" "cancel this run and start it again"
fi
stop_control_plane "$NODE"
# The member is stopped, so a manifest from an older release is corrected without another restart.
for manifest in {"$KUBEONE_STATE/record/files",}/etc/kubernetes/manifests/etcd.yaml; do
  if [[ -e $manifest ]]; then never_found "$manifest"; fi
done
keep_data "$KEPT"
install -d -m 700 /var/lib/etcd
place "$WORK/data/member" /var/lib/etcd/member

wanted=$WORK/pki/kubeone/encryption.yaml
current=$(api_server_file encryption-provider-config)
if [[ -s $wanted ]] && ! cmp -s "$wanted" "$current"; then
  if [[ -e $current && ! -e $KEPT/encryption.yaml ]]; then
    # Snapshots that are newer than the backup need these keys.
    install -D -m 600 "$current" "/etc/kubernetes/pki/kubeone/encryption-until-$(date +%s).yaml"
    cp -a "$current" "$KEPT/encryption.yaml"
  fi
  # An open rotation would replace the backup's key with keys that cannot decrypt its data.
  rotation=/etc/kubernetes/pki/kubeone/rotation
  if grep -qs '^encryption-key ' $rotation/state; then mv -T $rotation "$KEPT/rotation"; fi
  install -D -m 600 "$wanted" "$current.kubeone-new"
  mv -f "$current.kubeone-new" "$current"
  changed "encryption configuration of the backup"
fi
# An existing file stays: the backup's version could grant access that was revoked.
if [[ -d $WORK/pki ]]; then
  while read -r name; do
    path=/etc/kubernetes/pki/$name
    if [[ -e $path ]] || ! grep -rqsF "$path" /etc/kubernetes/manifests "$WORK/pki"; then continue; fi
    install -D -m 600 "$WORK/pki/$name" "$path.kubeone-new"
    mv "$path.kubeone-new" "$path"
    changed "$path of the backup"
  done < <(find "$WORK/pki" -type f -printf '%P\n')
fi
if [[ -e $WORK/unencrypted && -n $current ]]; then touch "$KUBEONE_STATE/secrets-to-rewrite"; fi

write_file "$KUBEONE_STATE/etcd-generation" 0644 "$GENERATION"$'\n' as-it-is || true
touch "$WORK/replaced"
sync -f "$WORK"
changed "etcd data replaced"
