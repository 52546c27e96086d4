#!/usr/bin/env bash
# Purpose: see that a new pod of this node has a network that works, and that kube-proxy and DNS learn of a new Service.
# Inputs:  those of network/in-pod.sh
#          NEW_ADDRESS, NEW_NAME   of a Service that was created just now, and leads to DNS
# Effect:  none

check_pod_network 10
# A watch that has lost its API server waits up to a minute before it tries again (client-go's backoff), mostly far less.
wait_until 30 "a new Service" answers "$NEW_ADDRESS" "$DNS_NAME" ||
  fail "a pod reaches old Services and no new one$(complaint kube-proxy)" \
    "see that kube-proxy runs on the node and can watch the API: kubectl -n kube-system logs -l k8s-app=kube-proxy; and that kube-controller-manager runs"
wait_until 30 "the name of a new Service" answers "$DNS_ADDRESS" "$NEW_NAME" ||
  fail "DNS knows old Services and no new one$(complaint coredns)" \
    "see that CoreDNS can watch the API: kubectl -n kube-system logs -l k8s-app=kube-dns"
