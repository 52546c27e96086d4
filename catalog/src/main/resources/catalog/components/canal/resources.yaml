{{- /* Calico checks its objects itself; the API server keeps them as they are and fills what Calico expects to be there. */}}
{{- $defaults := dict
  "FelixConfiguration" (dict "nftablesMode" "Auto")
  "GlobalNetworkPolicy" (dict "tier" "default")
  "IPPool" (dict "assignmentMode" "Automatic" "ipipMode" "Never" "nodeSelector" "all()" "vxlanMode" "Never")
  "NetworkPolicy" (dict "tier" "default")
  "StagedGlobalNetworkPolicy" (dict "tier" "default" "stagedAction" "Set")
  "StagedKubernetesNetworkPolicy" (dict "stagedAction" "Set")
  "StagedNetworkPolicy" (dict "tier" "default" "stagedAction" "Set")
  "Tier" (dict "defaultAction" "Deny") }}
{{- $namespaced := list "NetworkPolicy" "NetworkSet" "StagedKubernetesNetworkPolicy" "StagedNetworkPolicy" }}
{{- range $kind := list
  "BGPConfiguration" "BGPFilter" "BGPPeer" "BlockAffinity" "CalicoNodeStatus" "ClusterInformation" "FelixConfiguration"
  "GlobalNetworkPolicy" "GlobalNetworkSet" "HostEndpoint" "IPAMBlock" "IPAMConfig" "IPAMHandle" "IPPool" "IPReservation"
  "KubeControllersConfiguration" "NetworkPolicy" "NetworkSet" "StagedGlobalNetworkPolicy" "StagedKubernetesNetworkPolicy"
  "StagedNetworkPolicy" "Tier" }}
{{- $one := lower $kind }}
{{- $many := printf "%ss" $one }}
{{- if hasSuffix "y" $one }}{{ $many = printf "%sies" (trimSuffix "y" $one) }}{{ end }}
{{- if hasSuffix "status" $one }}{{ $many = printf "%ses" $one }}{{ end }}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: {{ $many }}.crd.projectcalico.org}
spec:
  group: crd.projectcalico.org
  names: {kind: {{ $kind }}, listKind: {{ $kind }}List, plural: {{ $many }}, singular: {{ $one }}}
  scope: {{ has $kind $namespaced | ternary "Namespaced" "Cluster" }}
  versions:
    - name: v1
      served: true
      storage: true
      {{- if has $kind (list "CalicoNodeStatus" "IPPool" "KubeControllersConfiguration" "Tier") }}
      subresources: {status: {}}
      {{- end }}
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
          properties:
            spec:
              type: object
              x-kubernetes-preserve-unknown-fields: true
              {{- with get $defaults $kind }}
              properties:
                {{- range $field, $value := . }}
                {{ $field }}: {type: string, default: {{ $value }}}
                {{- end }}
              {{- end }}
{{- end }}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusternetworkpolicies.policy.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: https://github.com/kubernetes-sigs/network-policy-api/pull/347
spec:
  group: policy.networking.k8s.io
  names:
    kind: ClusterNetworkPolicy
    listKind: ClusterNetworkPolicyList
    plural: clusternetworkpolicies
    singular: clusternetworkpolicy
    shortNames: [cnp]
  scope: Cluster
  versions:
    - name: v1alpha2
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
