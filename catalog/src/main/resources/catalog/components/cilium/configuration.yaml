{{- $network := .Config.ClusterNetwork }}
{{- $cilium := $network.CNI.Cilium }}
# Agents and operator read it when they start.
apiVersion: v1
kind: ConfigMap
metadata: {name: cilium-config, namespace: kube-system}
data:
  enable-ipv4: "{{ contains "IPv4" $network.IPFamily }}"
  {{- if contains "IPv4" $network.IPFamily }}
  cluster-pool-ipv4-cidr: "{{ $network.PodSubnet }}"
  cluster-pool-ipv4-mask-size: "{{ $network.NodeCIDRMaskSizeIPv4 }}"
  {{- end }}
  enable-ipv6: "{{ contains "IPv6" $network.IPFamily }}"
  {{- if contains "IPv6" $network.IPFamily }}
  cluster-pool-ipv6-cidr: "{{ $network.PodSubnetIPv6 }}"
  cluster-pool-ipv6-mask-size: "{{ $network.NodeCIDRMaskSizeIPv6 }}"
  {{- end }}
  kube-proxy-replacement: "{{ $cilium.KubeProxyReplacement }}"
  enable-l2-announcements: "{{ $cilium.EnableL2Announcements }}"
  enable-local-redirect-policy: "{{ $cilium.EnableLocalRedirectPolicy }}"
  enable-gateway-api: "{{ $cilium.EnableGatewayAPI }}"
  {{- if $cilium.EnableGatewayAPI }}
  enable-envoy-config: "true"
  enable-gateway-api-alpn: "false"
  enable-gateway-api-app-protocol: "false"
  enable-gateway-api-proxy-protocol: "false"
  enable-gateway-api-secrets-sync: "true"
  envoy-config-retry-interval: 15s
  gateway-api-hostnetwork-enabled: "false"
  gateway-api-secrets-namespace: cilium-secrets
  gateway-api-service-externaltrafficpolicy: Cluster
  gateway-api-use-remote-address: "true"
  gateway-api-xff-num-trusted-hops: "0"
  # The weights of TCPRoutes and UDPRoutes need this and bpf-lb-algorithm-annotation.
  bpf-lb-sock-hostns-only: "true"
  {{- end }}
  enable-hubble: "{{ $cilium.EnableHubble }}"
  {{- if $cilium.EnableHubble }}
  hubble-disable-tls: "false"
  hubble-listen-address: ":4244"
  hubble-network-policy-correlation-enabled: "true"
  hubble-socket-path: /var/run/cilium/hubble.sock
  hubble-tls-cert-file: /var/lib/cilium/tls/hubble/server.crt
  hubble-tls-client-ca-files: /var/lib/cilium/tls/hubble/client-ca.crt
  hubble-tls-key-file: /var/lib/cilium/tls/hubble/server.key
  {{- end }}
  # Addresses of pods, and how packets reach another node.
  auto-direct-node-routes: "false"
  datapath-mode: veth
  direct-routing-skip-unreachable: "false"
  enable-ipv4-big-tcp: "false"
  enable-ipv4-masquerade: "true"
  enable-ipv6-big-tcp: "false"
  enable-ipv6-masquerade: "true"
  enable-masquerade-to-route-source: "false"
  enable-sctp: "false"
  enable-tcx: "true"
  enable-xt-socket-fallback: "true"
  install-no-conntrack-iptables-rules: "false"
  ipam: cluster-pool
  ipam-cilium-node-update-rate: 15s
  iptables-random-fully: "false"
  k8s-require-ipv4-pod-cidr: "false"
  k8s-require-ipv6-pod-cidr: "false"
  packetization-layer-pmtud-mode: blackhole
  routing-mode: tunnel
  tunnel-protocol: vxlan
  tunnel-source-port-range: "0-0"
  # Services.
  bpf-lb-acceleration: disabled
  bpf-lb-algorithm-annotation: "{{ $cilium.EnableGatewayAPI }}"
  bpf-lb-external-clusterip: "false"
  bpf-lb-map-max: "65536"
  bpf-lb-mode-annotation: "false"
  bpf-lb-sock: "false"
  bpf-lb-source-range-all-types: "false"
  default-lb-service-ipam: lbipam
  enable-auto-protect-node-port-range: "true"
  enable-dynamic-source-lookup-nodeport: "false"
  enable-health-check-loadbalancer-ip: "false"
  enable-health-check-nodeport: "true"
  enable-health-checking: "true"
  enable-l2-neigh-discovery: "false"
  enable-lb-ipam: "true"
  enable-no-service-endpoints-routable: "true"
  enable-service-topology: "false"
  nat-map-stats-entries: "32"
  nat-map-stats-interval: 30s
  node-port-bind-protection: "true"
  service-no-backend-response: reject
  # Policies and identities.
  enable-endpoint-lockdown-on-policy-overflow: "false"
  enable-host-firewall: "false"
  enable-k8s-networkpolicy: "true"
  enable-node-selector-labels: "false"
  enable-non-default-deny-policies: "true"
  enable-policy: default
  enable-policy-secrets-sync: "true"
  enable-source-ip-verification: "true"
  enable-well-known-identities: "false"
  identity-allocation-mode: crd
  identity-gc-interval: 15m0s
  identity-heartbeat-timeout: 30m0s
  identity-management-mode: agent
  mesh-auth-enabled: "false"
  mesh-auth-gc-interval: 5m0s
  mesh-auth-queue-size: "1024"
  mesh-auth-rotated-identities-queue-size: "1024"
  policy-cidr-match-mode: nodes
  policy-default-local-cluster: "true"
  policy-deny-response: none
  policy-secrets-namespace: cilium-secrets
  policy-secrets-only-from-secrets-namespace: "true"
  # Names, and what Envoy does.
  dnsproxy-enable-transparent-mode: "true"
  dnsproxy-socket-linger-timeout: "10"
  enable-l7-proxy: "true"
  envoy-access-log-buffer-size: "4096"
  envoy-access-log-enabled: "true"
  envoy-base-id: "0"
  envoy-keep-cap-netbindservice: "false"
  envoy-node-locality-enabled: "false"
  external-envoy-proxy: "true"
  http-retry-count: "3"
  http-stream-idle-timeout: "300"
  proxy-cluster-max-connections: "1024"
  proxy-cluster-max-pending-requests: "1024"
  proxy-cluster-max-requests: "1024"
  proxy-connect-timeout: "2"
  proxy-idle-timeout-seconds: "60"
  proxy-initial-fetch-timeout: "30"
  proxy-max-active-downstream-connections: "50000"
  proxy-max-concurrent-retries: "128"
  proxy-max-connection-duration-seconds: "0"
  proxy-max-requests-per-connection: "0"
  proxy-use-original-source-address: "true"
  proxy-xff-num-trusted-hops-egress: "0"
  proxy-xff-num-trusted-hops-ingress: "0"
  tofqdns-dns-reject-response-code: refused
  tofqdns-enable-dns-compression: "true"
  tofqdns-endpoint-max-ip-per-hostname: "1000"
  tofqdns-idle-connection-grace-period: 0s
  tofqdns-max-deferred-connection-deletes: "10000"
  tofqdns-preallocate-identities: "true"
  tofqdns-proxy-response-max-delay: 100ms
  # Nodes.
  agent-not-ready-taint-key: node.cilium.io/agent-not-ready
  bpf-root: /sys/fs/bpf
  cgroup-root: /run/cilium/cgroupv2
  cilium-endpoint-gc-interval: 5m0s
  cni-exclusive: "false"
  cni-log-file: /var/run/cilium/cilium-cni.log
  custom-cni-conf: "false"
  enable-endpoint-health-checking: "true"
  health-check-icmp-failure-threshold: "3"
  nodes-gc-interval: 5m0s
  procfs: /host/proc
  remove-cilium-node-taints: "true"
  set-cilium-is-up-condition: "true"
  set-cilium-node-taints: "true"
  synchronize-k8s-nodes: "true"
  unmanaged-pod-watcher-interval: 15s
  write-cni-conf-when-ready: /host/etc/cni/net.d/05-cilium.conflist
  # Clusters that are joined; there is one.
  cluster-id: "0"
  cluster-name: default
  clustermesh-cache-ttl: 0s
  clustermesh-default-global-namespace: "true"
  clustermesh-enable-endpoint-sync: "false"
  clustermesh-enable-mcs-api: "false"
  clustermesh-mcs-api-install-crds: "true"
  max-connected-clusters: "255"
  # What is seen of it.
  bpf-events-drop-enabled: "true"
  bpf-events-policy-verdict-enabled: "true"
  bpf-events-trace-enabled: "true"
  debug: "false"
  enable-metrics: "true"
  metrics-sampling-interval: 5m
  monitor-aggregation: medium
  monitor-aggregation-flags: all
  monitor-aggregation-interval: 5s
  operator-api-serve-addr: 127.0.0.1:9234
  operator-prometheus-serve-addr: ":9963"
  # Everything else.
  bpf-distributed-lru: "false"
  bpf-map-dynamic-size-ratio: "0.0025"
  bpf-policy-map-max: "16384"
  bpf-policy-stats-map-max: "65536"
  datapath-plugins-state-dir: /var/run/cilium/plugins
  enable-bpf-clock-probe: "false"
  enable-datapath-plugins: "false"
  enable-drift-checker: "true"
  enable-dynamic-config: "true"
  preallocate-bpf-maps: "false"
