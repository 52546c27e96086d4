#!/usr/bin/env bash
# Purpose: print an etcd snapshot that this control plane has taken by itself.
# Inputs:  TIME  file name without extension
# Effect:  none; prints the content

exec cat "/var/lib/kubeone-snapshots/$TIME.db"
