apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "kubeone-worker.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  # Workers are not ready while Temporal is unavailable, which must not block a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "kubeone-worker.selector" . | nindent 6 }}
