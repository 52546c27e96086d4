#!/usr/bin/env bash
# Purpose: generate the files of all phases of a rotation, or copy them from another control plane. No process reads them yet.
# Inputs:  CREDENTIAL       ca, service-account-key or encryption-key
#          KUBEADM_CONFIG   determines the lifetime of the CAs
#          secret: ROTATION_ARCHIVE, from another control plane; or else, for the encryption key, ENCRYPTION_TRUSTED,
#          ENCRYPTION_SWITCHED, ENCRYPTION_OLD_PREFIX and ENCRYPTION_NEW_KEY (a name and a key)
# Effect:  the directory of rotation.sh

# shellcheck disable=SC2154 # of rotation.sh
if [[ -s $rotation/state ]]; then exit 0; fi

pki=/etc/kubernetes/pki
work=$KUBEONE_STATE/rotation.new
umask 077
rm -rf "$work"
trap 'rm -rf "$work"' EXIT
mkdir -p "$work"/{old,trusted,switched,new}

# generate <phase of kubeadm init> <private file> <public file>: the signing key is first in each bundle
generate() {
  local old=$work/old new=$work/new
  sed "/^kind: \"\?ClusterConfiguration/a certificatesDir: $new" <<<"$KUBEADM_CONFIG" >"$work/kubeadm.yaml"
  if [[ $1 == sa ]]; then kubeadm init phase certs sa --cert-dir "$new"; else kubeadm init phase certs "$1" --config "$work/kubeadm.yaml"; fi
  rm "$work/kubeadm.yaml"
  install -D -m 600 "$pki/$2" "$old/$2"
  install -D -m 600 "$pki/$3" "$old/$3"
  install -D -m 600 "$old/$2" "$work/trusted/$2"
  install -D -m 600 "$new/$2" "$work/switched/$2"
  # awk adds a missing final newline.
  awk 1 "$old/$3" "$new/$3" >"$work/trusted/$3"
  awk 1 "$new/$3" "$old/$3" >"$work/switched/$3"
}

encryption_files() {
  local file=kubeone/encryption.yaml name key
  read -r name key <<<"$ENCRYPTION_NEW_KEY"
  mkdir "$work"/{old,trusted,switched,new}/kubeone
  cp "$pki/$file" "$work/old/$file"
  printf '%s' "$ENCRYPTION_TRUSTED" >"$work/trusted/$file"
  printf '%s' "$ENCRYPTION_SWITCHED" >"$work/switched/$file"
  encryption_document "$key" key "$name" >"$work/new/$file"
  printf '%s' "$ENCRYPTION_OLD_PREFIX" >"$work/trusted.prefix"
  printf 'k8s:enc:secretbox:v1:%s:' "$name" >"$work/switched.prefix"
}

if [[ -n ${ROTATION_ARCHIVE:-} ]]; then
  base64 -d <<<"$ROTATION_ARCHIVE" | tar -C "$work" -xf -
else
  case $CREDENTIAL in
    ca)
      generate ca ca.key ca.crt
      generate etcd-ca etcd/ca.key etcd/ca.crt
      generate front-proxy-ca front-proxy-ca.key front-proxy-ca.crt
      ;;
    service-account-key) generate sa sa.key sa.pub ;;
    encryption-key) encryption_files ;;
  esac
  echo "$CREDENTIAL trusting" >"$work/state"
fi
# The last move stays within one filesystem, so that the directory appears complete.
install -d -m 755 "${rotation%/*}"
rm -rf "$rotation" "$rotation.new"
mv -T "$work" "$rotation.new"
sync -f "$rotation.new"
mv -T "$rotation.new" "$rotation"
changed "files of the rotation prepared"
