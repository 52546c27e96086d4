{{- $cilium := .Config.ClusterNetwork.CNI.Cilium }}
{{- $read := list "get" "list" "watch" | toJson }}
{{- $write := list "create" "update" "patch" "delete" | toJson }}
{{- $bgp := list
  "ciliumbgpadvertisements" "ciliumbgpclusterconfigs" "ciliumbgpnodeconfigoverrides" "ciliumbgpnodeconfigs" "ciliumbgppeerconfigs" }}
{{- $kinds := concat $bgp (list
  "ciliumcidrgroups" "ciliumclusterwideenvoyconfigs" "ciliumclusterwidenetworkpolicies" "ciliumdatapathplugins"
  "ciliumegressgatewaypolicies" "ciliumendpoints" "ciliumendpointslices" "ciliumenvoyconfigs" "ciliumgatewayclassconfigs"
  "ciliumidentities" "ciliuml2announcementpolicies" "ciliumloadbalancerippools" "ciliumlocalredirectpolicies"
  "ciliumnetworkpolicies" "ciliumnodeconfigs" "ciliumnodes" "ciliumpodippools") }}
{{- range $account := list "cilium" "cilium-envoy" "cilium-operator" }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ $account }}, namespace: kube-system}
{{- end }}
---
# Certificates that the operator copies for the agents lie apart from everything else of kube-system.
apiVersion: v1
kind: Namespace
metadata: {name: cilium-secrets}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: cilium}
rules:
  - {apiGroups: [""], resources: [namespaces, nodes, pods, services], verbs: {{ $read }}}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: {{ $read }}}
  - {apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: {{ $read }}}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: {{ $read }}}
  - apiGroups: [cilium.io]
    resources: {{ without $kinds "ciliumgatewayclassconfigs" | toJson }}
    verbs: [list, watch]
  - {apiGroups: [cilium.io], resources: [ciliumendpoints, ciliumidentities, ciliumnodes], verbs: [create]}
  - {apiGroups: [cilium.io], resources: [ciliumidentities], verbs: [update]}
  - {apiGroups: [cilium.io], resources: [ciliumendpoints], verbs: [get, patch, delete]}
  - {apiGroups: [cilium.io], resources: [ciliumnodes, ciliumnodes/status], verbs: [get, update]}
  - apiGroups: [cilium.io]
    resources: [ciliumbgpnodeconfigs/status, ciliumendpoints/status, ciliuml2announcementpolicies/status]
    verbs: [patch]
  {{- if $cilium.EnableL2Announcements }}
  # Agents agree by leases on who answers for an address.
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create, get, list, update, delete]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: cilium-operator}
rules:
  # Pods that had their addresses from another network, CoreDNS's first of all, are started again.
  - {apiGroups: [""], resources: [pods], verbs: [get, list, watch, delete]}
  - {apiGroups: [""], resources: [configmaps], resourceNames: [cilium-config], verbs: [patch]}
  - {apiGroups: [""], resources: [nodes], verbs: [list, watch, patch]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch]}
  - {apiGroups: [""], resources: [namespaces, secrets, serviceaccounts, services], verbs: {{ $read }}}
  - {apiGroups: [""], resources: [services/status], verbs: [update, patch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: {{ $read }}}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create, get, update]}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [create, get, list, watch]}
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames:
      {{- range $kinds }}
      - {{ . }}.cilium.io
      {{- end }}
    verbs: [update]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions/status]
    resourceNames:
      {{- range $bgp }}
      - {{ . }}.cilium.io
      {{- end }}
    verbs: [update]
  - apiGroups: [cilium.io]
    resources:
      - ciliumbgpadvertisements
      - ciliumbgpclusterconfigs
      - ciliumbgpnodeconfigoverrides
      - ciliumbgpnodeconfigs
      - ciliumbgppeerconfigs
      - ciliumcidrgroups
      - ciliumclusterwidenetworkpolicies
      - ciliumdatapathplugins
      - ciliumendpoints
      - ciliumendpointslices
      - ciliumenvoyconfigs
      - ciliumidentities
      - ciliumloadbalancerippools
      - ciliumnetworkpolicies
      - ciliumnodes
      - ciliumpodippools
    verbs: {{ $read }}
  - apiGroups: [cilium.io]
    resources: {{ concat $bgp (list "ciliumcidrgroups" "ciliumendpointslices" "ciliumenvoyconfigs") | toJson }}
    verbs: {{ $write }}
  - apiGroups: [cilium.io]
    resources: [ciliumclusterwidenetworkpolicies, ciliumnetworkpolicies]
    verbs: [create, update, patch, deletecollection]
  - {apiGroups: [cilium.io], resources: [ciliumnodes], verbs: [create, update, delete]}
  - {apiGroups: [cilium.io], resources: [ciliumidentities], verbs: [update, delete]}
  - {apiGroups: [cilium.io], resources: [ciliumendpoints], verbs: [delete]}
  - {apiGroups: [cilium.io], resources: [ciliumendpointslices], verbs: [deletecollection]}
  - {apiGroups: [cilium.io], resources: [ciliumpodippools], verbs: [create]}
  - apiGroups: [cilium.io]
    resources:
      - ciliumbgpclusterconfigs/status
      - ciliumbgppeerconfigs/status
      - ciliumclusterwidenetworkpolicies/status
      - ciliumloadbalancerippools/status
      - ciliumnetworkpolicies/status
      - ciliumnodes/status
    verbs: [update, patch]
  {{- if $cilium.EnableGatewayAPI }}
  # Each gateway gets a service.
  - {apiGroups: [""], resources: [services, endpoints], verbs: {{ $write }}}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: {{ $write }}}
  - {apiGroups: [""], resources: [configmaps], verbs: {{ $read }}}
  {{- $gateway := list
    "backendtlspolicies" "gatewayclasses" "gateways" "grpcroutes" "httproutes" "listenersets" "tcproutes" "tlsroutes" "udproutes" }}
  - apiGroups: [gateway.networking.k8s.io]
    resources: {{ concat $gateway (list "referencegrants" "referencepolicies") | toJson }}
    verbs: {{ $read }}
  - {apiGroups: [gateway.networking.k8s.io], resources: [gatewayclasses], verbs: [patch]}
  - apiGroups: [gateway.networking.k8s.io]
    resources:
      {{- range $gateway }}
      - {{ . }}/status
      {{- end }}
    verbs: [update, patch]
  - {apiGroups: [cilium.io], resources: [ciliumgatewayclassconfigs], verbs: {{ $read }}}
  - {apiGroups: [cilium.io], resources: [ciliumgatewayclassconfigs/status], verbs: [update, patch]}
  - {apiGroups: [multicluster.x-k8s.io], resources: [serviceimports], verbs: {{ $read }}}
  {{- end }}
{{- range $name := list "cilium" "cilium-operator" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: {{ $name }}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}}
subjects: [{kind: ServiceAccount, name: {{ $name }}, namespace: kube-system}]
{{- end }}
{{- $roles := list
  (list "cilium-config-agent" "kube-system" "cilium" "" "configmaps" $read)
  (list "cilium-operator-ztunnel" "kube-system" "cilium-operator" "apps" "daemonsets" (list "create" "delete" "get" "list" "watch" | toJson))
  (list "cilium-tlsinterception-secrets" "cilium-secrets" "cilium" "" "secrets" $read)
  (list "cilium-operator-tlsinterception-secrets" "cilium-secrets" "cilium-operator" "" "secrets" $write) }}
{{- if $cilium.EnableGatewayAPI }}
{{- $roles = concat $roles (list
  (list "cilium-gateway-secrets" "cilium-secrets" "cilium" "" "secrets" $read)
  (list "cilium-operator-gateway-secrets" "cilium-secrets" "cilium-operator" "" "secrets" $write)) }}
{{- end }}
{{- range $role := $roles }}
{{- $metadata := dict "name" (index $role 0) "namespace" (index $role 1) | toJson }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{ $metadata }}
rules: [{apiGroups: ["{{ index $role 3 }}"], resources: [{{ index $role 4 }}], verbs: {{ index $role 5 }}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{ $metadata }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ index $role 0 }}}
subjects: [{kind: ServiceAccount, name: {{ index $role 2 }}, namespace: kube-system}]
{{- end }}
