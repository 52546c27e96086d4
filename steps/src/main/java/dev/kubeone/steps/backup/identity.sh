#!/usr/bin/env bash
# Purpose: a function that reads the object whose UID identifies the cluster. It needs neither quorum nor the API.
# Inputs:  none
# Effect:  none by itself

# system_namespace: prints the stored namespace kube-system in base64, or nothing if there is none. Fails without a response.
system_namespace() {
  ask_etcd /v3/kv/range -f -d "{\"key\":\"$(printf /registry/namespaces/kube-system | base64)\",\"serializable\":true}" |
    sed -nE 's/.*"value": *"([^"]*)".*/\1/p'
}
