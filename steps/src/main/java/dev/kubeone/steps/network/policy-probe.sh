#!/usr/bin/env bash
# Purpose: check whether a pod on this node gets any response from a DNS server.
# Inputs:  POD_UID, DNS_NAME   see network/in-pod.sh
#          SERVER              address of a DNS pod
# Effect:  none; prints "responds" or "silent". Fails if the pod cannot be entered, which is not silence.

enter_pod
in_pod true
if records "$SERVER" "$DNS_NAME" >/dev/null || records "$SERVER" "$DNS_NAME" >/dev/null; then echo responds; else echo silent; fi
