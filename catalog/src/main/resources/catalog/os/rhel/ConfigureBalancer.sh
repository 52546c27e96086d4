#!/usr/bin/env bash
# Purpose: let haproxy reach the API servers. SELinux limits it to a few ports, and 6443 is not among them.
# Inputs:  VIRTUAL_ADDRESS   empty if the endpoint is removed
# Effect:  the boolean haproxy_connect_any is on, also in permissive mode, until the endpoint is removed

if [[ -n $VIRTUAL_ADDRESS ]] && haproxy_confined; then
  remember sebool haproxy_connect_any
  setsebool -P haproxy_connect_any on
  changed "SELinux boolean haproxy_connect_any on"
fi
