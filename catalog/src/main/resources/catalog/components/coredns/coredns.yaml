{{- $dns := .Config.Features.CoreDNS }}
{{- /* Hosts that can run CoreDNS: kubeadm gives it two tolerations. Counting others would leave a pod Pending. */}}
{{- $hosts := 0 }}
{{- range concat (.Config.ControlPlane.Hosts | default list) (.Config.StaticWorkers.Hosts | default list) }}
  {{- $eligible := 1 }}
  {{- range .Taints }}
    {{- $tolerated := or (eq .Key "CriticalAddonsOnly") (and (eq .Key "node-role.kubernetes.io/control-plane") (eq .Effect "NoSchedule")) }}
    {{- if not (or $tolerated (eq .Effect "PreferNoSchedule")) }}{{ $eligible = 0 }}{{ end }}
  {{- end }}
  {{- $hosts = add $hosts $eligible }}
{{- end }}
# Applied over what kubeadm has made: all other fields are kubeadm's.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: coredns
  namespace: kube-system
  # An upgrade restores the deployment, as kubeadm has it; with another version it is applied again.
  annotations: {kubeone.io/made-by: kubeadm, kubeone.io/kubernetes: "{{ .Config.Versions.Kubernetes }}"}
spec:
  replicas: {{ $dns.Replicas }}
  template:
    spec:
      topologySpreadConstraints:
        {{- /* While a host is drained, maxSkew limits the pods on each other host. They must hold all but one, or the budget blocks the drain. */}}
        {{- $others := sub $hosts 1 | max 1 }}
        - maxSkew: {{ div (add $dns.Replicas $others -2) $others | max 1 }}
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          # While nodes are still joining, a pod waits for the next one instead of sharing the first.
          minDomains: {{ min $hosts $dns.Replicas | max 1 }}
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels: {k8s-app: kube-dns}
{{- if and (eq (toString $dns.DeployPodDisruptionBudget) "true") (gt (min $hosts $dns.Replicas) 1) }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: coredns, namespace: kube-system}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {k8s-app: kube-dns}
{{- end }}
