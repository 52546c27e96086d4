#!/usr/bin/env bash
# Purpose: print the files that a joining control plane shares with the others.
# Inputs:  none
# Effect:  none; prints a base64 tar of the shared keys and certificates, the encryption configuration, an open
#          rotation and etcd's generation

# A former member may still have outdated files.
if [[ ! -e /etc/kubernetes/kubelet.conf ]]; then exit 1; fi
cd /etc/kubernetes/pki || exit 1
more=()
if [[ -s kubeone/encryption.yaml ]]; then more+=(kubeone/encryption.yaml); fi
if [[ -d kubeone/rotation ]]; then more+=(kubeone/rotation); fi
if [[ -s /var/lib/kubeone/etcd-generation ]]; then more+=(-C /var/lib/kubeone etcd-generation); fi
tar -cf - ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key "${more[@]}" | base64 -w0
