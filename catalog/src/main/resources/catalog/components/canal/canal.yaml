{{- $network := .Config.ClusterNetwork }}
{{- $dualStack := contains "IPv6" $network.IPFamily }}
{{- $calico := list "projectcalico.org" "crd.projectcalico.org" | toJson }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: canal, namespace: kube-system}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: calico-cni-plugin, namespace: kube-system}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: calico-kube-controllers, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: calico-node}
rules:
  - {apiGroups: [""], resources: [serviceaccounts/token], resourceNames: [canal, calico-cni-plugin], verbs: [create]}
  - {apiGroups: [""], resources: [pods, nodes, namespaces, serviceaccounts, endpoints, services], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [configmaps], verbs: [get]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch, update]}
  - {apiGroups: [""], resources: [pods/status], verbs: [patch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [list, watch]}
  - {apiGroups: [policy.networking.k8s.io], resources: [clusternetworkpolicies], verbs: [list, watch]}
  # Felix lists these even where KubeVirt is not installed, and stays unready while the API server responds "forbidden".
  - {apiGroups: [kubevirt.io], resources: [virtualmachineinstancemigrations], verbs: [get, list, watch]}
  - apiGroups: {{ $calico }}
    resources:
      - bgpconfigurations
      - bgpfilters
      - bgppeers
      - blockaffinities
      - caliconodestatuses
      - clusterinformations
      - felixconfigurations
      - globalbgpconfigs
      - globalfelixconfigs
      - globalnetworkpolicies
      - globalnetworksets
      - hostendpoints
      - ipamblocks
      - ippools
      - ipreservations
      - networkpolicies
      - networksets
      - stagedglobalnetworkpolicies
      - stagedkubernetesnetworkpolicies
      - stagednetworkpolicies
      - tiers
    verbs: [get, list, watch]
  - {apiGroups: {{ $calico }}, resources: [tiers], verbs: [create]}
  - apiGroups: {{ $calico }}
    resources: [bgpconfigurations, bgppeers, clusterinformations, felixconfigurations, ippools]
    verbs: [create, update]
  - {apiGroups: {{ $calico }}, resources: [caliconodestatuses, ippools/status], verbs: [update]}
  - {apiGroups: {{ $calico }}, resources: [ipamconfigs, ipamconfigurations], verbs: [get, create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: calico-cni-plugin}
rules:
  - {apiGroups: [""], resources: [pods, nodes, namespaces], verbs: [get]}
  - {apiGroups: [""], resources: [pods/status], verbs: [patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: flannel}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: calico-kube-controllers}
rules:
  - {apiGroups: [""], resources: [nodes, pods, namespaces], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [services, services/status], verbs: [get, list, watch, update]}
  - {apiGroups: [apps], resources: [daemonsets, deployments], verbs: [get, list, watch]}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get, list, watch]}
  - {apiGroups: [kubevirt.io], resources: [virtualmachineinstances, virtualmachines], verbs: [get, list, watch]}
  - {apiGroups: [crd.projectcalico.org], resources: ["*"], verbs: [get, list, watch]}
  - {apiGroups: {{ $calico }}, resources: [ipreservations], verbs: [list, watch]}
  - {apiGroups: {{ $calico }}, resources: [ippools, ippools/status], verbs: [list, watch, update]}
  - apiGroups: {{ $calico }}
    resources: [blockaffinities, hostendpoints, ipamblocks, ipamconfigs, ipamconfigurations, ipamhandles, tiers]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: {{ $calico }}
    resources: [clusterinformations, kubecontrollersconfigurations, kubecontrollersconfigurations/status]
    verbs: [get, list, watch, create, update]
  - apiGroups: {{ $calico }}
    resources: [globalnetworkpolicies, networkpolicies, stagedglobalnetworkpolicies, stagednetworkpolicies]
    verbs: [get, list, watch, create, update, delete]
---
# Kubernetes' own garbage collector asks for tiers.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: calico-tier-getter}
rules:
  - {apiGroups: [projectcalico.org], resources: [tiers], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: calico-tier-getter}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: calico-tier-getter}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: "system:kube-controller-manager"}]
{{- range $binding := list
  (list "canal-calico" "calico-node" "canal")
  (list "canal-flannel" "flannel" "canal")
  (list "calico-cni-plugin" "calico-cni-plugin" "calico-cni-plugin")
  (list "calico-kube-controllers" "calico-kube-controllers" "calico-kube-controllers") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: {{ index $binding 0 }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ index $binding 1 }}}
subjects: [{kind: ServiceAccount, name: {{ index $binding 2 }}, namespace: kube-system}]
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: canal-config, namespace: kube-system}
data:
  # Calico's installer fills what stands between underscores.
  cni_network_config: |-
    {
      "name": "k8s-pod-network",
      "cniVersion": "1.0.0",
      "plugins": [
        {
          "type": "calico",
          "datastore_type": "kubernetes",
          "nodename": "__KUBERNETES_NODE_NAME__",
          "mtu": __CNI_MTU__,
          "log_level": "info",
          "log_file_path": "/var/log/calico/cni/cni.log",
          {{- if $dualStack }}
          "ipam": {"type": "host-local", "ranges": [[{"subnet": "usePodCidr"}], [{"subnet": "usePodCidrIPv6"}]]},
          {{- else }}
          "ipam": {"type": "host-local", "subnet": "usePodCidr"},
          {{- end }}
          "policy": {"type": "k8s"},
          "policy_setup_timeout_seconds": 60,
          "kubernetes": {"kubeconfig": "__KUBECONFIG_FILEPATH__"}
        },
        {"type": "portmap", "snat": true, "capabilities": {"portMappings": true}}
      ]
    }
  net-conf.json: |
    {{- if $dualStack }}
    {"Network": "{{ $network.PodSubnet }}", "EnableIPv6": true, "IPv6Network": "{{ $network.PodSubnetIPv6 }}", "Backend": {"Type": "vxlan"}}
    {{- else }}
    {"Network": "{{ $network.PodSubnet }}", "Backend": {"Type": "vxlan"}}
    {{- end }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: canal
  namespace: kube-system
  labels: {k8s-app: canal}
spec:
  selector:
    matchLabels: {k8s-app: canal}
  template:
    metadata:
      labels: {k8s-app: canal}
      # Agents read their configuration when they start.
      annotations: {kubeone.io/configuration: "{{ list $network.PodSubnet $network.CNI.Canal.MTU | toJson | sha256sum | trunc 16 }}"}
    spec:
      hostNetwork: true
      serviceAccountName: canal
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 0
      nodeSelector: {kubernetes.io/os: linux}
      tolerations: [{operator: Exists}]
      initContainers:
        # Provides portmap and the other standard plugins to the installer.
        - name: cni-plugins
          image: "{{ .Images.plugins }}"
          securityContext: {runAsUser: 0}
          volumeMounts:
            - {name: cni-plugins-stage, mountPath: /stage}
        - name: install-cni
          image: "{{ .Images.calico }}"
          command: [/usr/bin/calico]
          args: [component, cni, install]
          env:
            - {name: CALICO_CNI_SERVICE_ACCOUNT, valueFrom: {fieldRef: {fieldPath: spec.serviceAccountName}}}
            - {name: KUBERNETES_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: CNI_CONF_NAME, value: 10-canal.conflist}
            - {name: CNI_NETWORK_CONFIG, valueFrom: {configMapKeyRef: {name: canal-config, key: cni_network_config}}}
            - {name: CNI_MTU, value: "{{ $network.CNI.Canal.MTU }}"}
            - {name: SLEEP, value: "false"}
          securityContext: {privileged: true, runAsUser: 0}
          volumeMounts:
            - {name: cni-plugins-stage, mountPath: /opt/cni/bin}
            - {name: cni-bin-dir, mountPath: /host/opt/cni/bin}
            - {name: cni-net-dir, mountPath: /host/etc/cni/net.d}
      containers:
        - name: calico-node
          image: "{{ .Images.node }}"
          env:
            - {name: DATASTORE_TYPE, value: kubernetes}
            - {name: WAIT_FOR_DATASTORE, value: "true"}
            - {name: NODENAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: CALICO_CNI_SERVICE_ACCOUNT, valueFrom: {fieldRef: {fieldPath: spec.serviceAccountName}}}
            # Flannel has the addresses and the routes; Calico has the policies.
            - {name: USE_POD_CIDR, value: "true"}
            - {name: CALICO_NETWORKING_BACKEND, value: none}
            - {name: IP, value: ""}
            - {name: CLUSTER_TYPE, value: "k8s,canal"}
            - {name: CALICO_DISABLE_FILE_LOGGING, value: "true"}
            - {name: FELIX_DEFAULTENDPOINTTOHOSTACTION, value: ACCEPT}
            - {name: FELIX_IPTABLESBACKEND, value: "{{ .Params.iptablesBackend | default "Auto" }}"}
            - {name: FELIX_IPTABLESREFRESHINTERVAL, value: "60"}
            - {name: FELIX_IPV6SUPPORT, value: "{{ $dualStack }}"}
            {{- if $dualStack }}
            - {name: IP6, value: autodetect}
            - {name: CALICO_IPV6POOL_CIDR, value: "{{ $network.PodSubnetIPv6 }}"}
            {{- end }}
            - {name: FELIX_HEALTHENABLED, value: "true"}
            - {name: FELIX_USAGEREPORTINGENABLED, value: "false"}
          securityContext: {privileged: true}
          resources:
            requests: {cpu: "{{ .Params.RequestsCPU | default "250m" }}"}
          lifecycle:
            preStop: {exec: {command: [calico, component, node, shutdown]}}
          livenessProbe:
            exec: {command: [calico, component, node, health, --felix-live]}
            initialDelaySeconds: 10
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {host: localhost, port: 9099, path: /readiness}
            periodSeconds: 10
            timeoutSeconds: 10
          volumeMounts:
            - {name: cni-net-dir, mountPath: /host/etc/cni/net.d}
            - {name: cni-log-dir, mountPath: /var/log/calico/cni, readOnly: true}
            - {name: lib-modules, mountPath: /lib/modules, readOnly: true}
            - {name: xtables-lock, mountPath: /run/xtables.lock}
            - {name: var-run-calico, mountPath: /var/run/calico}
            - {name: var-lib-calico, mountPath: /var/lib/calico}
            - {name: policysync, mountPath: /var/run/nodeagent}
        - name: kube-flannel
          image: "{{ .Images.flannel }}"
          command: [/opt/bin/flanneld]
          args:
            - --ip-masq
            - --kube-subnet-mgr
            {{- if .Params.IFACE }}
            - --iface={{ .Params.IFACE }}
            {{- else if .Params.IFACE_REGEX }}
            - {{ printf "--iface-regex=%s" .Params.IFACE_REGEX | quote }}
            {{- else if .Resources.PrivateAddressRegex }}
            # flanneld uses the first pattern that an interface's address matches.
            - "--iface-regex={{ .Resources.PrivateAddressRegex }}"
            - --iface-regex=^$(NODE_ADDRESS)$
            {{- else }}
            # The node's own address tells which interface leads to the other nodes.
            - --iface=$(NODE_ADDRESS)
            {{- end }}
          env:
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: NODE_ADDRESS, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
          securityContext: {privileged: true}
          volumeMounts:
            - {name: flannel-cfg, mountPath: /etc/kube-flannel}
            - {name: xtables-lock, mountPath: /run/xtables.lock}
      volumes:
        - {name: lib-modules, hostPath: {path: /lib/modules}}
        - {name: var-run-calico, hostPath: {path: /var/run/calico, type: DirectoryOrCreate}}
        - {name: var-lib-calico, hostPath: {path: /var/lib/calico, type: DirectoryOrCreate}}
        - {name: xtables-lock, hostPath: {path: /run/xtables.lock, type: FileOrCreate}}
        - {name: cni-bin-dir, hostPath: {path: /opt/cni/bin, type: DirectoryOrCreate}}
        - {name: cni-net-dir, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}
        - {name: cni-log-dir, hostPath: {path: /var/log/calico/cni, type: DirectoryOrCreate}}
        - {name: policysync, hostPath: {path: /var/run/nodeagent, type: DirectoryOrCreate}}
        - {name: flannel-cfg, configMap: {name: canal-config}}
        - {name: cni-plugins-stage, emptyDir: {}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: calico-kube-controllers
  namespace: kube-system
  labels: {k8s-app: calico-kube-controllers}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {k8s-app: calico-kube-controllers}
  template:
    metadata:
      labels: {k8s-app: calico-kube-controllers}
    spec:
      serviceAccountName: calico-kube-controllers
      priorityClassName: system-cluster-critical
      nodeSelector: {kubernetes.io/os: linux}
      tolerations:
        - {key: CriticalAddonsOnly, operator: Exists}
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      containers:
        - name: calico-kube-controllers
          image: "{{ .Images.calico }}"
          args: [component, kube-controllers, --health-port=9440]
          env:
            - {name: CALICO_NODE_DAEMONSET_NAME, value: canal}
            - {name: DATASTORE_TYPE, value: kubernetes}
            - {name: ENABLED_CONTROLLERS, value: "node,loadbalancer"}
          securityContext: {runAsNonRoot: true}
          livenessProbe:
            exec: {command: [/usr/bin/calico, health, --port=9440, --type=liveness]}
            initialDelaySeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            exec: {command: [/usr/bin/calico, health, --port=9440, --type=readiness]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: calico-kube-controllers
  namespace: kube-system
  labels: {k8s-app: calico-kube-controllers}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {k8s-app: calico-kube-controllers}
