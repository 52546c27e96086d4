#!/usr/bin/env bash
# Purpose: print the database of this host's etcd member.
# Inputs:  none
# Effect:  none; a temporary copy is deleted

work=$(mktemp -d /var/tmp/kubeone-database.XXXXXX)
trap 'rm -rf "$work"' EXIT
copy_database "$work/db"
cat "$work/db"
