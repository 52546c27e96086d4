#!/usr/bin/env bash
# Purpose: check that a new pod on this node has connectivity, and that kube-proxy and DNS pick up a new Service.
# Inputs:  see network/in-pod.sh
#          NEW_ADDRESS, NEW_NAME   a newly created Service that points to DNS
# Effect:  none

check_pod_network 10
# After losing its API server, a watch backs off for up to a minute (client-go), but usually much less.
wait_until 30 "a new Service" answers "$NEW_ADDRESS" "$DNS_NAME" ||
  fail "a pod can reach existing Services but not a new one$(complaint kube-proxy)" \
    "check that kube-proxy is running on the node and can watch the API (kubectl -n kube-system logs -l k8s-app=kube-proxy), and that kube-controller-manager is running"
wait_until 30 "the name of a new Service" answers "$DNS_ADDRESS" "$NEW_NAME" ||
  fail "DNS resolves existing Services but not a new one$(complaint coredns)" \
    "check that CoreDNS can watch the API: kubectl -n kube-system logs -l k8s-app=kube-dns"
