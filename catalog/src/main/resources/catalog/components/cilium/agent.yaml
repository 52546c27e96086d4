{{- $network := .Config.ClusterNetwork }}
{{- $cilium := $network.CNI.Cilium }}
{{- $local := ternary "127.0.0.1" "::1" (contains "IPv4" $network.IPFamily) }}
{{- $image := .Images.agent }}
{{- /* Where there is no kube-proxy the API server's service is not served before the agent runs: it asks the endpoint itself. */}}
{{- $env := list
  (dict "name" "K8S_NODE_NAME" "valueFrom" (dict "fieldRef" (dict "fieldPath" "spec.nodeName")))
  (dict "name" "CILIUM_K8S_NAMESPACE" "valueFrom" (dict "fieldRef" (dict "fieldPath" "metadata.namespace"))) }}
{{- if $cilium.KubeProxyReplacement }}
{{- $env = concat $env (list
  (dict "name" "KUBERNETES_SERVICE_HOST" "value" .Config.APIEndpoint.Host)
  (dict "name" "KUBERNETES_SERVICE_PORT" "value" (toString .Config.APIEndpoint.Port))) }}
{{- end }}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: cilium
  namespace: kube-system
  labels: {k8s-app: cilium}
spec:
  updateStrategy:
    rollingUpdate: {maxUnavailable: 2}
  selector:
    matchLabels: {k8s-app: cilium}
  template:
    metadata:
      labels: {k8s-app: cilium}
      # Agents read their configuration when they start.
      annotations:
        kubeone.io/configuration: "{{ list $network.IPFamily $network.PodSubnet $network.PodSubnetIPv6 (pick $cilium "EnableGatewayAPI" "EnableHubble" "EnableL2Announcements" "EnableLocalRedirectPolicy" "KubeProxyReplacement") | toJson | sha256sum | trunc 16 }}"
    spec:
      hostNetwork: true
      serviceAccountName: cilium
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 1
      securityContext: {appArmorProfile: {type: Unconfined}, seccompProfile: {type: Unconfined}}
      nodeSelector: {kubernetes.io/os: linux}
      tolerations: [{operator: Exists}]
      initContainers:
        - name: config
          image: "{{ $image }}"
          command: [cilium-dbg, build-config]
          env: {{ $env | toJson }}
          securityContext:
            capabilities: {add: [NET_ADMIN], drop: [ALL]}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
        # Both programs run in the node's own namespaces, from a folder where the node lets programs run.
        {{- range $name, $program := dict "mount-cgroup" "cilium-mount" "apply-sysctl-overwrites" "cilium-sysctlfix" }}
        - name: {{ $name }}
          image: "{{ $image }}"
          command:
            - bash
            - -ec
            - |
              cp /usr/bin/{{ $program }} /hostbin/{{ $program }}
              {{- if eq $program "cilium-mount" }}
              nsenter --cgroup=/hostproc/1/ns/cgroup --mount=/hostproc/1/ns/mnt /opt/cni/bin/{{ $program }} /run/cilium/cgroupv2
              {{- else }}
              nsenter --mount=/hostproc/1/ns/mnt /opt/cni/bin/{{ $program }}
              {{- end }}
              rm /hostbin/{{ $program }}
          securityContext:
            seLinuxOptions: {level: s0, type: spc_t}
            capabilities: {add: [SYS_ADMIN, SYS_CHROOT, SYS_PTRACE], drop: [ALL]}
          volumeMounts:
            - {name: hostproc, mountPath: /hostproc}
            - {name: cni-path, mountPath: /hostbin}
        {{- end }}
        - name: mount-bpf-fs
          image: "{{ $image }}"
          command: [bash, -ec, "grep -q ' /sys/fs/bpf bpf ' /proc/mounts || mount -t bpf bpf /sys/fs/bpf"]
          securityContext: {privileged: true}
          volumeMounts: [{name: bpf-maps, mountPath: /sys/fs/bpf, mountPropagation: Bidirectional}]
        - name: clean-cilium-state
          image: "{{ $image }}"
          command: [/init-container.sh]
          env:
            {{- range $variable, $key := dict
              "CILIUM_ALL_STATE" "clean-cilium-state"
              "CILIUM_BPF_STATE" "clean-cilium-bpf-state"
              "WRITE_CNI_CONF_WHEN_READY" "write-cni-conf-when-ready" }}
            - {name: {{ $variable }}, valueFrom: {configMapKeyRef: {name: cilium-config, key: {{ $key }}, optional: true}}}
            {{- end }}
            {{- range slice $env 2 }}
            - {{ . | toJson }}
            {{- end }}
          securityContext:
            seLinuxOptions: {level: s0, type: spc_t}
            capabilities: {add: [NET_ADMIN, SYS_MODULE, SYS_ADMIN, SYS_RESOURCE], drop: [ALL]}
          volumeMounts:
            - {name: bpf-maps, mountPath: /sys/fs/bpf}
            - {name: cilium-cgroup, mountPath: /run/cilium/cgroupv2, mountPropagation: HostToContainer}
            - {name: cilium-run, mountPath: /var/run/cilium}
        - name: install-cni-binaries
          image: "{{ $image }}"
          command: [/install-plugin.sh]
          resources:
            requests: {cpu: 100m, memory: 10Mi}
          securityContext:
            seLinuxOptions: {level: s0, type: spc_t}
            capabilities: {drop: [ALL]}
          volumeMounts: [{name: cni-path, mountPath: /host/opt/cni/bin}]
      containers:
        - name: cilium-agent
          image: "{{ $image }}"
          command: [cilium-agent]
          args: [--config-dir=/tmp/cilium/config-map]
          env:
            {{- range $env }}
            - {{ . | toJson }}
            {{- end }}
            # Agents back off from an overloaded API server, for 1 to 120 seconds.
            - {name: KUBE_CLIENT_BACKOFF_BASE, value: "1"}
            - {name: KUBE_CLIENT_BACKOFF_DURATION, value: "120"}
          ports:
            - {name: health, containerPort: 9879, hostPort: 9879, protocol: TCP}
            {{- if $cilium.EnableHubble }}
            - {name: peer-service, containerPort: 4244, hostPort: 4244, protocol: TCP}
            {{- end }}
          lifecycle:
            preStop: {exec: {command: [/cni-uninstall.sh]}}
          securityContext:
            seLinuxOptions: {level: s0, type: spc_t}
            capabilities:
              add:
                - CHOWN
                - DAC_OVERRIDE
                - FOWNER
                - IPC_LOCK
                - KILL
                - NET_ADMIN
                - NET_RAW
                - SETGID
                - SETUID
                - SYSLOG
                - SYS_ADMIN
                - SYS_MODULE
                - SYS_RESOURCE
              drop: [ALL]
          startupProbe:
            httpGet: {host: "{{ $local }}", port: health, path: /healthz, httpHeaders: [{name: brief, value: "true"}]}
            periodSeconds: 2
            failureThreshold: 300
          # An API server that is away is no reason to start an agent again.
          livenessProbe:
            httpGet:
              host: "{{ $local }}"
              port: health
              path: /healthz
              httpHeaders: [{name: brief, value: "true"}, {name: require-k8s-connectivity, value: "false"}]
            periodSeconds: 30
            timeoutSeconds: 5
            failureThreshold: 10
          readinessProbe:
            httpGet: {host: "{{ $local }}", port: health, path: /healthz, httpHeaders: [{name: brief, value: "true"}]}
            periodSeconds: 30
            timeoutSeconds: 5
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: cilium-run, mountPath: /var/run/cilium}
            - {name: cilium-netns, mountPath: /var/run/cilium/netns, mountPropagation: HostToContainer}
            - {name: envoy-sockets, mountPath: /var/run/cilium/envoy/sockets}
            - {name: host-proc-sys-net, mountPath: /host/proc/sys/net}
            - {name: host-proc-sys-kernel, mountPath: /host/proc/sys/kernel}
            - {name: bpf-maps, mountPath: /sys/fs/bpf, mountPropagation: HostToContainer}
            - {name: etc-cni-netd, mountPath: /host/etc/cni/net.d}
            - {name: lib-modules, mountPath: /lib/modules, readOnly: true}
            - {name: xtables-lock, mountPath: /run/xtables.lock}
            {{- if $cilium.EnableHubble }}
            - {name: hubble-tls, mountPath: /var/lib/cilium/tls/hubble, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: cilium-run, hostPath: {path: /var/run/cilium, type: DirectoryOrCreate}}
        - {name: cilium-netns, hostPath: {path: /var/run/netns, type: DirectoryOrCreate}}
        - {name: cilium-cgroup, hostPath: {path: /run/cilium/cgroupv2, type: DirectoryOrCreate}}
        - {name: envoy-sockets, hostPath: {path: /var/run/cilium/envoy/sockets, type: DirectoryOrCreate}}
        - {name: bpf-maps, hostPath: {path: /sys/fs/bpf, type: DirectoryOrCreate}}
        - {name: hostproc, hostPath: {path: /proc, type: Directory}}
        - {name: host-proc-sys-net, hostPath: {path: /proc/sys/net, type: Directory}}
        - {name: host-proc-sys-kernel, hostPath: {path: /proc/sys/kernel, type: Directory}}
        - {name: cni-path, hostPath: {path: /opt/cni/bin, type: DirectoryOrCreate}}
        - {name: etc-cni-netd, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}
        - {name: lib-modules, hostPath: {path: /lib/modules}}
        - {name: xtables-lock, hostPath: {path: /run/xtables.lock, type: FileOrCreate}}
        {{- if $cilium.EnableHubble }}
        # Not there before its certificates are made; agents take them up without a restart.
        - name: hubble-tls
          projected:
            defaultMode: 256
            sources:
              - secret:
                  name: hubble-server-certs
                  optional: true
                  items:
                    - {key: tls.crt, path: server.crt}
                    - {key: tls.key, path: server.key}
                    - {key: ca.crt, path: client-ca.crt}
        {{- end }}
