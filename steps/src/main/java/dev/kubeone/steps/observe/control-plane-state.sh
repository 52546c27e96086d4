#!/usr/bin/env bash
# Purpose: check whether this control plane can be changed safely: its etcd member, and deprecated APIs in use.
# Inputs:  none
# Effect:  none; prints the report of etcd/report/report.sh, and deprecated= lines. A probe that fails prints
#          unknown.<PROBE>=<reason>.

report=$(report_etcd with-health)
echo "$report"
if [[ $(etcd_field version "$report") == 3.5.* ]] && ! report_stored_members 10; then
  echo "unknown.DATABASE=no two consistent reads of etcd's database file within 10 s"
fi

# Query the local API server, because a load balancer could choose any backend.
if metrics=$(timeout 15 kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://127.0.0.1:6443 --tls-server-name kubernetes \
  --request-timeout 10s get --raw /metrics 2>&1 | sed -n 's/^apiserver_requested_deprecated_apis{/deprecated=/p; t; $p'); then
  echo "$metrics"
else
  metrics=${metrics##*$'\n'}
  echo "unknown.API_METRICS=${metrics:-kubectl timed out}"
fi
