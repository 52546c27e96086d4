{{- $registries := .Config.ContainerRuntime.Containerd.Registries }}
{{- $insecure := list }}
{{- $authenticated := false }}
{{- range $name, $registry := $registries }}
{{- if $registry.TLSConfig.InsecureSkipVerify }}{{ $insecure = append $insecure $name }}{{ end }}
{{- if $registry.Auth }}{{ $authenticated = true }}{{ end }}
{{- end }}
{{- with .Config.RegistryConfiguration }}
{{- if and .InsecureRegistry .OverwriteRegistry }}{{ $insecure = append $insecure .OverwriteRegistry }}{{ end }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: operating-system-manager
  namespace: kube-system
  labels: {app: operating-system-manager}
spec:
  replicas: 1
  selector:
    matchLabels: {app: operating-system-manager}
  template:
    metadata:
      labels: {app: operating-system-manager}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "8080", prometheus.io/path: /metrics}
    spec:
      serviceAccountName: operating-system-manager
      priorityClassName: system-cluster-critical
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: CriticalAddonsOnly, operator: Exists}
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists, effect: NoSchedule}
      containers:
        - name: operating-system-manager
          image: "{{ .Images.operatingSystemManager }}"
          command: [/usr/local/bin/osm-controller]
          args:
            - -namespace=kube-system
            - -health-probe-address=0.0.0.0:8085
            - -metrics-address=0.0.0.0:8080
            - -container-runtime=containerd
            - "-pause-image={{ .Config.ContainerRuntime.Containerd.SandboxImage }}"
            {{- if .Config.ClusterNetwork.ClusterDNS }}
            - "-cluster-dns={{ join "," .Config.ClusterNetwork.ClusterDNS }}"
            {{- else if .Config.Features.NodeLocalDNS.Deploy }}
            - -cluster-dns=169.254.20.10
            {{- else if contains "." .Config.ClusterNetwork.ServiceSubnet }}
            # kubeadm gives CoreDNS the tenth address.
            {{- $octets := splitList "." (first (splitList "/" .Config.ClusterNetwork.ServiceSubnet)) }}
            - "-cluster-dns={{ join "." (initial $octets) }}.{{ add 10 (last $octets | atoi) }}"
            {{- end }}
            {{- if .Config.CloudProvider.External }}
            - -external-cloud-provider
            {{- end }}
            {{- if .Config.CertificateAuthority.Bundle }}
            - -host-ca-bundle=/etc/kubeone/certs/ca-bundle.pem
            {{- end }}
            {{- range $name, $registry := $registries }}
            {{- range $registry.Mirrors }}
            - "-node-containerd-registry-mirrors={{ $name }}={{ . }}{{ if $registry.OverridePath }}?kubermatic=override_path%3Dtrue{{ end }}"
            {{- end }}
            {{- end }}
            {{- if $authenticated }}
            - -node-registry-credentials-secret=kube-system/kubeone-registry-credentials
            {{- end }}
            {{- with $insecure }}
            - "-node-insecure-registries={{ join "," . }}"
            {{- end }}
            {{- with .Config.Proxy.HTTP }}
            - "-node-http-proxy={{ . }}"
            {{- end }}
            {{- with .Config.Proxy.NoProxy }}
            - "-node-no-proxy={{ . }}"
            {{- end }}
            {{- if .Config.OperatingSystemManager.EnableNonRootDeviceOwnership }}
            - -device-ownership-from-security-context
            {{- end }}
          envFrom:
            - secretRef: {name: kubeone-machine-controller-credentials, optional: true}
          env:
            - {name: HTTPS_PROXY, value: "{{ .Config.Proxy.HTTPS }}"}
            - {name: NO_PROXY, value: "{{ .Config.Proxy.NoProxy }}"}
            {{- if .Config.CertificateAuthority.Bundle }}
            # Clients of some providers know no other way to be told.
            {{- caBundleEnvVar | nindent 12 }}
            {{- end }}
          ports:
            - {name: health, containerPort: 8085, protocol: TCP}
            - {name: metrics, containerPort: 8080, protocol: TCP}
          livenessProbe:
            httpGet: {path: /readyz, port: health}
            initialDelaySeconds: 5
          readinessProbe:
            httpGet: {path: /healthz, port: health}
            periodSeconds: 5
          resources:
            requests: {cpu: 100m, memory: 128Mi}
          {{- if .Config.CertificateAuthority.Bundle }}
          volumeMounts:
            {{- caBundleVolumeMount | nindent 12 }}
      volumes:
        {{- caBundleVolume | nindent 8 }}
          {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: operating-system-manager, namespace: kube-system}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: operating-system-manager}
