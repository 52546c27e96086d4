#!/usr/bin/env bash
# Purpose: check that a new pod on this node has connectivity, and that kube-proxy and DNS pick up a new Service.
# Inputs:  see network/in-pod.sh
#          NEW_ADDRESS, NEW_NAME   a newly created Service that points to DNS
# Effect:  none

check_pod_network 10
# After its API server restarts, a client-go watch backs off for up to a minute before it reconnects. If its resource version
# has expired, it backs off for up to another minute before it lists again. Both watches recover in parallel.
recovered_by=$((SECONDS + 130))
wait_until $((recovered_by - SECONDS)) "a new Service" answers "$NEW_ADDRESS" "$DNS_NAME" ||
  fail "a pod can reach existing Services but not a new one$(complaint kube-proxy)" \
    "check that kube-proxy is running on the node and can watch the API (kubectl -n kube-system logs -l k8s-app=kube-proxy), and that kube-controller-manager is running"
wait_until $((recovered_by - SECONDS + 5)) "the name of a new Service" answers "$DNS_ADDRESS" "$NEW_NAME" ||
  fail "DNS resolves existing Services but not a new one$(complaint coredns)" \
    "check that CoreDNS can watch the API: kubectl -n kube-system logs -l k8s-app=kube-dns"
