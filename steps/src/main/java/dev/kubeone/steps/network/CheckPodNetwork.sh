#!/usr/bin/env bash
# Purpose: see that a pod of this node has a network that works.
# Inputs:  see network/in-pod.sh
# Effect:  none

only_waits
check_pod_network 60
echo "kubeone: pods on this node reach services, DNS and pods of other nodes"
