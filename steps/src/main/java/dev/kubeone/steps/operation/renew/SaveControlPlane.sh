#!/usr/bin/env bash
# Purpose: save this control plane's credentials and configuration before they are renewed.
# Inputs:  DIRECTORY   where to save them
#          DATABASE    "true" to save etcd's database too
# Effect:  the directory has files.tar and optionally etcd.db, and is readable only by root

if [[ -d $DIRECTORY ]]; then exit 0; fi
umask 077
install -d -m 700 "$DIRECTORY.new"
trap 'rm -rf "$DIRECTORY.new"' EXIT
tar -C / -cf "$DIRECTORY.new/files.tar" --exclude etc/kubernetes/./tmp etc/kubernetes/. var/lib/kubelet/pki/.
if [[ $DATABASE == true ]]; then copy_database "$DIRECTORY.new/etcd.db"; fi
sync "$DIRECTORY.new"/*
mv "$DIRECTORY.new" "$DIRECTORY"
changed "saved in $DIRECTORY"
