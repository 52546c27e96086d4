{{- define "kubeone-worker.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "kubeone-worker.metadata" -}}
name: {{ .Release.Name | quote }}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "kubeone-worker.selector" . | nindent 2 }}
  app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "kubeone-worker.snapshots" -}}
{{- if eq (empty .bucket) (empty .existingClaim) }}
{{- fail "set exactly one of snapshots.bucket and snapshots.existingClaim; backups in a pod would be lost with it" }}
{{- end }}
{{- if and .bucket (not (hasPrefix "s3://" .bucket)) }}
{{- fail "snapshots.bucket must have the form s3://BUCKET/PREFIX" }}
{{- end }}
{{- .bucket | default "file:/snapshots/kubeone" }}
{{- end }}
