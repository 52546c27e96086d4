{{- $network := .Config.ClusterNetwork }}
{{- $cilium := $network.CNI.Cilium }}
{{- $local := ternary "127.0.0.1" "::1" (contains "IPv4" $network.IPFamily) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cilium-operator
  namespace: kube-system
  labels: {name: cilium-operator, io.cilium/app: operator}
spec:
  # One leads; another takes over within seconds where there is a second control plane for it.
  replicas: {{ min 2 (len .Config.ControlPlane.Hosts) }}
  strategy:
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 100%}
  selector:
    matchLabels: {name: cilium-operator, io.cilium/app: operator}
  template:
    metadata:
      labels: {name: cilium-operator, io.cilium/app: operator}
      annotations:
        kubeone.io/configuration: "{{ list $network.IPFamily $network.PodSubnet $network.PodSubnetIPv6 (pick $cilium "EnableGatewayAPI" "EnableHubble" "EnableL2Announcements" "EnableLocalRedirectPolicy" "KubeProxyReplacement") | toJson | sha256sum | trunc 16 }}"
        prometheus.io/scrape: "true"
        prometheus.io/port: "9963"
    spec:
      hostNetwork: true
      serviceAccountName: cilium-operator
      priorityClassName: system-cluster-critical
      securityContext: {seccompProfile: {type: RuntimeDefault}}
      nodeSelector: {kubernetes.io/os: linux}
      # It is what makes nodes ready for pods.
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists}
        - {key: node.kubernetes.io/not-ready, operator: Exists}
        - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
        - {key: node.cilium.io/agent-not-ready, operator: Exists}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {io.cilium/app: operator}}
      containers:
        - name: cilium-operator
          image: "{{ .Images.operator }}"
          command: [cilium-operator-generic]
          args: [--config-dir=/tmp/cilium/config-map]
          env:
            - {name: K8S_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: CILIUM_K8S_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            {{- if $cilium.KubeProxyReplacement }}
            - {name: KUBERNETES_SERVICE_HOST, value: "{{ .Config.APIEndpoint.Host }}"}
            - {name: KUBERNETES_SERVICE_PORT, value: "{{ .Config.APIEndpoint.Port }}"}
            {{- end }}
          ports:
            - {name: health, containerPort: 9234, hostPort: 9234, protocol: TCP}
            - {name: prometheus, containerPort: 9963, hostPort: 9963, protocol: TCP}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          livenessProbe:
            httpGet: {host: "{{ $local }}", port: health, path: /healthz}
            initialDelaySeconds: 60
            periodSeconds: 10
            timeoutSeconds: 3
          readinessProbe:
            httpGet: {host: "{{ $local }}", port: health, path: /healthz}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 5
          volumeMounts: [{name: cilium-config-path, mountPath: /tmp/cilium/config-map, readOnly: true}]
      volumes: [{name: cilium-config-path, configMap: {name: cilium-config}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: cilium-operator, namespace: kube-system}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {name: cilium-operator, io.cilium/app: operator}
