#!/usr/bin/env bash
# Purpose: print the revision of this host's etcd member. It needs no quorum.
# Inputs:  none
# Effect:  none; prints the revision, or fails if the member does not respond

if ! status=$(ask_status '' 2>&1); then
  fail "etcd does not respond: ${status%%$'\n'*}" "check the members: kubeone-client etcd status"
fi
etcd_field revision "$status"
