#!/usr/bin/env bash
# Purpose: print the database of this host's etcd member.
# Inputs:  none
# Effect:  none; a temporary copy is deleted

work=$(mktemp -d -p /var/tmp)
trap 'rm -rf "$work"' EXIT
copy_database "$work/db"
cat "$work/db"
