#!/usr/bin/env bash
# Purpose: print an etcd snapshot.
# Inputs:  NAME  file name without extension
# Effect:  none; prints the content

exec cat "/var/lib/kubeone/snapshots/$NAME.db"
