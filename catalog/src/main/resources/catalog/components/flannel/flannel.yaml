{{- $network := .Config.ClusterNetwork }}
{{- $flannel := $network.CNI.Flannel }}
{{- $tunnel := eq $flannel.Backend "vxlan" }}
# Names are those of flannel's own manifest, so that what its documentation says can be done here.
apiVersion: v1
kind: Namespace
metadata:
  name: kube-flannel
  labels:
    pod-security.kubernetes.io/enforce: privileged
  annotations:
    # A default selector of features.podNodeSelector must not keep the pod network from a node.
    scheduler.alpha.kubernetes.io/node-selector: ""
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: flannel, namespace: kube-flannel}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: flannel}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: flannel}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: flannel}
subjects: [{kind: ServiceAccount, name: flannel, namespace: kube-flannel}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kube-flannel-cfg, namespace: kube-flannel}
data:
  cni-conf.json: |
    {
      "cniVersion": "1.0.0",
      "name": "cbr0",
      "plugins": [
        {"type": "flannel", "delegate": {
          "isDefaultGateway": true, "hairpinMode": true
          {{- if and $flannel.MTU (not $tunnel) }}, "mtu": {{ $flannel.MTU }}{{ end }}}},
        {"type": "portmap", "capabilities": {"portMappings": true}}
      ]
    }
  net-conf.json: |
    {
      {{- if contains "IPv4" $network.IPFamily }}
      "Network": "{{ $network.PodSubnet }}",
      {{- else }}
      "EnableIPv4": false,
      {{- end }}
      {{- if contains "IPv6" $network.IPFamily }}
      "EnableIPv6": true,
      "IPv6Network": "{{ $network.PodSubnetIPv6 }}",
      {{- end }}
      "Backend": {"Type": "{{ $flannel.Backend }}"
        {{- /* The tunnel's own header is taken off again. */}}
        {{- if and $flannel.MTU $tunnel }}, "MTU": {{ add $flannel.MTU 50 }}{{ end }}}
    }
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: kube-flannel-ds
  namespace: kube-flannel
  labels: {app: flannel}
spec:
  selector:
    matchLabels: {app: flannel}
  template:
    metadata:
      labels: {app: flannel}
      # Agents read their configuration when they start.
      annotations: {kubeone.io/configuration: "{{ list (dict "Backend" $flannel.Backend "MTU" (coalesce $flannel.MTU)) $network.PodSubnet $network.PodSubnetIPv6 $network.IPFamily | toJson | sha256sum | trunc 16 }}"}
    spec:
      hostNetwork: true
      serviceAccountName: flannel
      priorityClassName: system-node-critical
      nodeSelector: {kubernetes.io/os: linux}
      tolerations: [{operator: Exists}]
      initContainers:
        - name: install-plugin
          image: "{{ .Images.plugin }}"
          command: [cp, -f, /flannel, /opt/cni/bin/flannel]
          volumeMounts:
            - {name: plugins, mountPath: /opt/cni/bin}
        - name: install-configuration
          image: "{{ .Images.flannel }}"
          command: [/opt/bin/install-conf, /etc/kube-flannel/cni-conf.json, /etc/cni/net.d/10-flannel.conflist]
          volumeMounts:
            - {name: networks, mountPath: /etc/cni/net.d}
            - {name: configuration, mountPath: /etc/kube-flannel}
      containers:
        - name: kube-flannel
          image: "{{ .Images.flannel }}"
          command: [/opt/bin/flanneld]
          args:
            - --ip-masq
            - --kube-subnet-mgr
            {{- if .Resources.PrivateAddressRegex }}
            # flanneld uses the first pattern that an interface's address matches.
            - "--iface-regex={{ .Resources.PrivateAddressRegex }}"
            - --iface-regex=^$(NODE_ADDRESS)$
            {{- else }}
            # The node's own address selects the interface that leads to the other nodes.
            - --iface=$(NODE_ADDRESS)
            {{- end }}
            - --healthz-ip=127.0.0.1
            - --healthz-port=8081
          env:
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: NODE_ADDRESS, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
          livenessProbe:
            httpGet: {host: 127.0.0.1, port: 8081, path: /healthz}
            initialDelaySeconds: 10
            periodSeconds: 30
          readinessProbe:
            httpGet: {host: 127.0.0.1, port: 8081, path: /readyz}
            periodSeconds: 5
          resources:
            requests: {cpu: 50m, memory: 50Mi}
          securityContext:
            capabilities: {add: [NET_ADMIN, NET_RAW]}
          volumeMounts:
            - {name: run, mountPath: /run/flannel}
            - {name: configuration, mountPath: /etc/kube-flannel}
            - {name: xtables-lock, mountPath: /run/xtables.lock}
      volumes:
        - {name: run, hostPath: {path: /run/flannel, type: DirectoryOrCreate}}
        - {name: plugins, hostPath: {path: /opt/cni/bin, type: DirectoryOrCreate}}
        - {name: networks, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}
        - {name: configuration, configMap: {name: kube-flannel-cfg}}
        - {name: xtables-lock, hostPath: {path: /run/xtables.lock, type: FileOrCreate}}
