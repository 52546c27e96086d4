apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "kubeone-worker.metadata" . | nindent 2 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      {{- include "kubeone-worker.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "kubeone-worker.selector" . | nindent 8 }}
      annotations:
        checksum/known-hosts: {{ .Values.knownHosts | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ . | quote }}
      {{- end }}
      # The worker does not use the API of the cluster that it runs in. Cloud identities get a token of their own.
      automountServiceAccountToken: false
      # A Service named temporal or kubeone would otherwise add TEMPORAL_* or KUBEONE_* variables.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext: {{ .Values.podSecurityContext | toJson }}
      imagePullSecrets: {{ .Values.imagePullSecrets | toJson }}
      nodeSelector: {{ .Values.nodeSelector | toJson }}
      tolerations: {{ .Values.tolerations | toJson }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "kubeone-worker.selector" . | nindent 14 }}
      containers:
        - name: worker
          {{- $repository := required "set image.repository to where you pushed the worker's image" .Values.image.repository }}
          image: {{ printf "%s:%v" $repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          env:
            - name: TEMPORAL_ADDRESS
              value: {{ required "set temporal.address to HOST:PORT of the Temporal frontend" .Values.temporal.address | quote }}
            - name: TEMPORAL_NAMESPACE
              value: {{ .Values.temporal.namespace | quote }}
            - name: KUBEONE_SNAPSHOTS
              value: {{ include "kubeone-worker.snapshots" .Values.snapshots | quote }}
            - {name: KUBEONE_KEYS, value: /keys}
            - {name: KUBEONE_ALLOWED_SIGNERS, value: /config/allowed_signers}
            - {name: KUBEONE_KNOWN_HOSTS, value: /config/known_hosts}
            # Replicas cannot share keys that one of them records.
            - {name: KUBEONE_ACCEPT_NEW_HOST_KEYS, value: "false"}
            - {name: KUBEONE_MONITORING, value: "0.0.0.0:9464"}
            {{- with .Values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          envFrom: {{ .Values.envFrom | toJson }}
          ports:
            - {name: metrics, containerPort: 9464}
          startupProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 3
            failureThreshold: 100
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            timeoutSeconds: 5
          resources: {{ .Values.resources | toJson }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: state, mountPath: /var/lib/kubeone}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /config, readOnly: true}
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: ssh, mountPath: /ssh, readOnly: true}
            {{- if .Values.snapshots.existingClaim }}
            - {name: snapshots, mountPath: /snapshots}
            {{- end }}
            {{- with .Values.volumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - {name: state, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
        - name: config
          configMap: {name: {{ .Release.Name | quote }}}
        - name: keys
          secret:
            secretName: {{ required "set workerKeySecret to the Secret with the worker key" .Values.workerKeySecret | quote }}
            defaultMode: 0440
        - name: ssh
          secret:
            secretName: {{ required "set sshSecret to the Secret with the SSH keys" .Values.sshSecret | quote }}
            defaultMode: 0440
        {{- with .Values.snapshots.existingClaim }}
        - name: snapshots
          persistentVolumeClaim: {claimName: {{ . | quote }}}
        {{- end }}
        {{- with .Values.volumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
