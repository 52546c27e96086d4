#!/usr/bin/env bash
# Purpose: a function for the kubelet flags that kubeadm wrote when the host joined.
# Inputs:  none
# Effect:  none

kubeadm_flags=/var/lib/kubelet/kubeadm-flags.env

# upgraded_kubeadm_flags: prints the file as an upgrade leaves it. kubeadm up to 1.34 writes --pod-infra-container-image, which has
# no effect and which a kubelet from 1.35 rejects. Only kubeadm 1.35 removes it, and a worker node may skip that release.
upgraded_kubeadm_flags() { sed -E 's/ ?--pod-infra-container-image=[^ "]*//g' "$kubeadm_flags"; }
