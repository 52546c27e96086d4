#!/usr/bin/env bash
# Purpose: check network connectivity from a pod on this node.
# Inputs:  see network/in-pod.sh
# Effect:  none

only_waits
check_pod_network 60
echo "kubeone: pods on this node can reach Services, DNS and pods on other nodes"
