#!/usr/bin/env bash
# Purpose: a function that checks a control plane component on this host at the endpoint that the kubelet probes.
# Inputs:  none
# Effect:  none by itself

flag_of() { # COMPONENT FLAG DEFAULT
  local value
  value=$(sed -nE "s/^ *- --$2=//p" "/etc/kubernetes/manifests/$1.yaml" 2>/dev/null | tail -1)
  echo "${value:-$3}"
}

# healthy <component>
healthy() {
  local address port path=/healthz
  case $1 in
    etcd)
      [[ $(curl -s --noproxy '*' --max-time 3 http://127.0.0.1:2381/health) == *'"health":"true"'* ]]
      return
      ;;
    kube-apiserver) port=6443 path=/readyz ;;
    kube-controller-manager) port=10257 ;;
    kube-scheduler) port=10259 ;;
  esac
  address=$(flag_of "$1" bind-address 127.0.0.1)
  case $address in
    0.0.0.0 | ::) address=127.0.0.1 ;;
    *:*) address="[$address]" ;;
  esac
  [[ $(curl -ks --noproxy '*' --max-time 3 "https://$address:$(flag_of "$1" secure-port "$port")$path") == ok ]]
}
