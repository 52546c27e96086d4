#!/usr/bin/env bash
# Purpose: remove an etcd snapshot from the host.
# Inputs:  NAME  file name without extension
# Effect:  deletes the file

rm -f "/var/lib/kubeone/snapshots/$NAME.db"
