{{- if not (and (kindIs "slice" .Values.allowedSigners) .Values.allowedSigners) }}
{{- fail "set allowedSigners to a list with the output of `kubeone-client key` for each user" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "kubeone-worker.metadata" . | nindent 2 }}
data:
  allowed_signers: {{ printf "%s\n" (join "\n" .Values.allowedSigners) | toJson }}
  known_hosts: {{ .Values.knownHosts | toJson }}
