{{- $network := .Config.ClusterNetwork }}
{{- $cilium := $network.CNI.Cilium }}
{{- $ipv4 := contains "IPv4" $network.IPFamily }}
{{- $local := ternary "127.0.0.1" "::1" $ipv4 }}
{{- /* What Envoy has at its start; everything else it gets from the agent on its node, over a socket. */}}
{{- define "bootstrap" }}
{{- $type := "type.googleapis.com/envoy.extensions" }}
{{- $sockets := "/var/run/cilium/envoy/sockets" }}
node: {id: "host~127.0.0.1~no-id~localdomain", cluster: ingress-cluster}
admin: {address: {pipe: {path: {{ $sockets }}/admin.sock, mode: 432}}}
applicationLogConfig: {logFormat: {textFormat: "[%Y-%m-%d %T.%e][%t][%l][%n] [%g:%#] %v"}}
bootstrapExtensions:
  - name: envoy.bootstrap.internal_listener
    typedConfig: {"@type": {{ $type }}.bootstrap.internal_listener.v3.InternalListener}
dynamicResources:
  {{- range $kind := list "cdsConfig" "ldsConfig" }}
  {{ $kind }}:
    initialFetchTimeout: 30s
    resourceApiVersion: V3
    apiConfigSource:
      apiType: GRPC
      transportApiVersion: V3
      setNodeOnFirstMessageOnly: true
      grpcServices: [{envoyGrpc: {clusterName: xds-grpc-cilium}}]
  {{- end }}
overloadManager:
  resourceMonitors:
    - name: envoy.resource_monitors.global_downstream_max_connections
      typedConfig:
        "@type": {{ $type }}.resource_monitors.downstream_connections.v3.DownstreamConnectionsConfig
        max_active_downstream_connections: "50000"
staticResources:
  clusters:
    {{- range $name := list "ingress-cluster" "ingress-cluster-tls" "egress-cluster" "egress-cluster-tls" }}
    - name: {{ $name }}
      type: ORIGINAL_DST
      lbPolicy: CLUSTER_PROVIDED
      connectTimeout: 2s
      cleanupInterval: 2.500s
      circuitBreakers: {thresholds: [{maxConnections: 1024, maxRequests: 1024, maxRetries: 128}]}
      typedExtensionProtocolOptions:
        envoy.extensions.upstreams.http.v3.HttpProtocolOptions:
          "@type": {{ $type }}.upstreams.http.v3.HttpProtocolOptions
          commonHttpProtocolOptions: {idleTimeout: 60s, maxConnectionDuration: 0s, maxRequestsPerConnection: 0}
          useDownstreamProtocolConfig: {}
          {{- if hasSuffix "tls" $name }}
          upstreamHttpProtocolOptions: {}
      transportSocket:
        name: cilium.tls_wrapper
        typedConfig: {"@type": type.googleapis.com/cilium.UpstreamTlsWrapperContext}
          {{- end }}
    {{- end }}
    {{- range $name, $socket := dict "xds-grpc-cilium" "xds" "/envoy-admin" "admin" }}
    - name: {{ $name }}
      type: STATIC
      connectTimeout: 2s
      loadAssignment:
        clusterName: {{ $name }}
        endpoints: [{lbEndpoints: [{endpoint: {address: {pipe: {path: {{ $sockets }}/{{ $socket }}.sock}}}}]}]
      {{- if eq $socket "xds" }}
      circuitBreakers: {thresholds: [{maxConnections: 1024, maxRequests: 1024, maxRetries: 128}]}
      typedExtensionProtocolOptions:
        envoy.extensions.upstreams.http.v3.HttpProtocolOptions:
          "@type": {{ $type }}.upstreams.http.v3.HttpProtocolOptions
          explicitHttpConfig: {http2ProtocolOptions: {}}
      {{- end }}
    {{- end }}
  listeners:
    {{- range $listener := list
      (list "envoy-prometheus-metrics-listener" .any 9964 "/metrics" "/stats/prometheus")
      (list "envoy-health-listener" .local 9878 "/healthz" "/ready") }}
    - name: {{ index $listener 0 }}
      address: {socketAddress: {address: "{{ index $listener 1 }}", portValue: {{ index $listener 2 }}}}
      filterChains:
        - filters:
            - name: envoy.filters.network.http_connection_manager
              typedConfig:
                "@type": {{ $type }}.filters.network.http_connection_manager.v3.HttpConnectionManager
                statPrefix: {{ index $listener 0 }}
                streamIdleTimeout: 300s
                internalAddressConfig:
                  cidrRanges:
                    - {addressPrefix: 10.0.0.0, prefixLen: 8}
                    - {addressPrefix: 172.16.0.0, prefixLen: 12}
                    - {addressPrefix: 192.168.0.0, prefixLen: 16}
                    - {addressPrefix: 127.0.0.1, prefixLen: 32}
                httpFilters:
                  - name: envoy.filters.http.router
                    typedConfig: {"@type": {{ $type }}.filters.http.router.v3.Router}
                routeConfig:
                  virtualHosts:
                    - name: {{ index $listener 0 }}
                      domains: ["*"]
                      routes:
                        - match: {prefix: {{ index $listener 3 }}}
                          route: {cluster: /envoy-admin, prefixRewrite: {{ index $listener 4 }}}
    {{- end }}
{{- end }}
{{- $bootstrap := include "bootstrap" (dict "local" $local "any" (ternary "0.0.0.0" "::" $ipv4)) | fromYaml | toJson }}
apiVersion: v1
kind: ConfigMap
metadata: {name: cilium-envoy-config, namespace: kube-system}
data:
  bootstrap-config.json: {{ $bootstrap | quote }}
---
apiVersion: v1
kind: Service
metadata:
  name: cilium-envoy
  namespace: kube-system
  labels: {k8s-app: cilium-envoy}
  annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9964"}
spec:
  clusterIP: None
  selector: {k8s-app: cilium-envoy}
  ports: [{name: envoy-metrics, port: 9964, protocol: TCP, targetPort: 9964}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: cilium-envoy
  namespace: kube-system
  labels: {k8s-app: cilium-envoy}
spec:
  updateStrategy:
    rollingUpdate: {maxUnavailable: 2}
  selector:
    matchLabels: {k8s-app: cilium-envoy}
  template:
    metadata:
      labels: {k8s-app: cilium-envoy}
      annotations: {kubeone.io/configuration: "{{ $bootstrap | sha256sum | trunc 16 }}"}
    spec:
      hostNetwork: true
      serviceAccountName: cilium-envoy
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 1
      securityContext: {appArmorProfile: {type: Unconfined}}
      nodeSelector: {kubernetes.io/os: linux}
      tolerations: [{operator: Exists}]
      affinity:
        # It waits for the agent of its node.
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {k8s-app: cilium}}
      containers:
        - name: cilium-envoy
          image: "{{ .Images.envoy }}"
          command: [/usr/bin/cilium-envoy-starter]
          args: [--, -c /var/run/cilium/envoy/bootstrap-config.json, --base-id 0, --log-level info]
          env:
            - {name: K8S_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: CILIUM_K8S_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            {{- if $cilium.KubeProxyReplacement }}
            - {name: KUBERNETES_SERVICE_HOST, value: "{{ .Config.APIEndpoint.Host }}"}
            - {name: KUBERNETES_SERVICE_PORT, value: "{{ .Config.APIEndpoint.Port }}"}
            {{- end }}
          ports: [{name: envoy-metrics, containerPort: 9964, hostPort: 9964, protocol: TCP}]
          securityContext:
            seLinuxOptions: {level: s0, type: spc_t}
            capabilities: {add: [NET_ADMIN, SYS_ADMIN], drop: [ALL]}
          startupProbe:
            httpGet: {host: "{{ $local }}", port: 9878, path: /healthz}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 108
          livenessProbe:
            httpGet: {host: "{{ $local }}", port: 9878, path: /healthz}
            periodSeconds: 30
            timeoutSeconds: 5
            failureThreshold: 10
          readinessProbe:
            httpGet: {host: "{{ $local }}", port: 9878, path: /healthz}
            periodSeconds: 30
            timeoutSeconds: 5
          volumeMounts:
            - {name: envoy-sockets, mountPath: /var/run/cilium/envoy/sockets}
            - {name: envoy-artifacts, mountPath: /var/run/cilium/envoy/artifacts, readOnly: true}
            - {name: envoy-config, mountPath: /var/run/cilium/envoy/, readOnly: true}
            - {name: bpf-maps, mountPath: /sys/fs/bpf, mountPropagation: HostToContainer}
      volumes:
        - {name: envoy-sockets, hostPath: {path: /var/run/cilium/envoy/sockets, type: DirectoryOrCreate}}
        - {name: envoy-artifacts, hostPath: {path: /var/run/cilium/envoy/artifacts, type: DirectoryOrCreate}}
        - {name: envoy-config, configMap: {name: cilium-envoy-config, defaultMode: 256}}
        - {name: bpf-maps, hostPath: {path: /sys/fs/bpf, type: DirectoryOrCreate}}
