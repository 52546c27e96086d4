{{- $server := .Credentials.VSPHERE_SERVER | default "" | trimPrefix "https://" | trimSuffix "/" }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: cloud-controller-manager, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: cloud-controller-manager}
rules:
  - {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [""], resources: [nodes], verbs: ["*"]}
  - {apiGroups: [""], resources: [nodes/status, services/status], verbs: [patch]}
  - {apiGroups: [""], resources: [services], verbs: [list, patch, update, watch]}
  - {apiGroups: [""], resources: [serviceaccounts, endpoints], verbs: [create, get, list, watch, update]}
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, update, watch]}
  - {apiGroups: [""], resources: [secrets], verbs: [get, list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create, get, list, watch, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: cloud-controller-manager}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cloud-controller-manager}
subjects:
  - {kind: ServiceAccount, name: cloud-controller-manager, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: "servicecatalog.k8s.io:apiserver-authentication-reader", namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-apiserver-authentication-reader}
subjects:
  - {kind: ServiceAccount, name: cloud-controller-manager, namespace: kube-system}
---
apiVersion: v1
kind: Secret
metadata: {name: vsphere-ccm-credentials, namespace: kube-system}
data:
  {{ $server }}.username: {{ .Credentials.VSPHERE_USER | default "" | b64enc | quote }}
  {{ $server }}.password: {{ .Credentials.VSPHERE_PASSWORD | default "" | b64enc | quote }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: vsphere-cpi
  namespace: kube-system
  labels: {app: vsphere-cpi, component: cloud-controller-manager, tier: control-plane}
spec:
  selector:
    matchLabels: {app: vsphere-cpi}
  template:
    metadata:
      labels: {app: vsphere-cpi, component: cloud-controller-manager, tier: control-plane}
    spec:
      serviceAccountName: cloud-controller-manager
      priorityClassName: system-node-critical
      hostNetwork: true
      securityContext: {runAsUser: 1001, fsGroup: 1001}
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: node.cloudprovider.kubernetes.io/uninitialized, value: "true", effect: NoSchedule}
        - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoSchedule}
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
      containers:
        - name: vsphere-cpi
          image: "{{ .Images.controller }}"
          args:
            - --v=2
            - --cloud-provider=vsphere
            - --cloud-config=/etc/cloud/cloud-config
            {{- with .Params.CCM_CONCURRENT_SERVICE_SYNCS }}
            - --concurrent-service-syncs={{ . }}
            {{- end }}
          env:
            - {name: ENABLE_ALPHA_DUAL_STACK, value: "{{ contains "+" .Config.ClusterNetwork.IPFamily }}"}
          resources:
            requests: {cpu: 200m}
          volumeMounts:
            - {name: cloud-config, mountPath: /etc/cloud, readOnly: true}
      volumes:
        - name: cloud-config
          secret: {secretName: cloud-config}
