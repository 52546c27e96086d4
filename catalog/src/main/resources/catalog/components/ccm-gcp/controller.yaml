{{- $given := .Config.CloudProvider.CloudConfig }}
{{- $tags := .Params.NODE_TAGS | default "" | nospace | splitList "," | compact }}
{{- if and $given $tags }}
{{- fail "the parameter NODE_TAGS of ccm-gcp has no effect with cloudProvider.cloudConfig; set node-tags in cloudConfig instead" }}
{{- end }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: cloud-controller-manager, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "system:cloud-controller-manager"}
rules:
  - {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create, get, list, watch, update]}
  - {apiGroups: [""], resources: [endpoints, serviceaccounts, services], verbs: [create, get, update]}
  - {apiGroups: [""], resources: [nodes], verbs: [get, update, patch, delete]}
  - {apiGroups: [""], resources: [namespaces], verbs: [get]}
  - {apiGroups: [""], resources: [nodes/status, services/status], verbs: [patch, update]}
  - {apiGroups: [""], resources: [secrets], verbs: [create, delete, get, update]}
  - {apiGroups: [""], resources: [configmaps, serviceaccounts/token], verbs: [create]}
  - {apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create]}
  - {apiGroups: ["*"], resources: ["*"], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "system:cloud-controller-manager"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:cloud-controller-manager"}
subjects:
  - {kind: ServiceAccount, name: cloud-controller-manager, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: "cloud-controller-manager:apiserver-authentication-reader", namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-apiserver-authentication-reader}
subjects:
  - {kind: ServiceAccount, name: cloud-controller-manager, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: "system::leader-locking-cloud-controller-manager", namespace: kube-system}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [watch]}
  - {apiGroups: [""], resources: [configmaps], resourceNames: [cloud-controller-manager], verbs: [get, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: "system::leader-locking-cloud-controller-manager", namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "system::leader-locking-cloud-controller-manager"}
subjects:
  - {kind: ServiceAccount, name: cloud-controller-manager, namespace: kube-system}
{{- if not $given }}
---
# What the controller reads where the manifest has no cloudConfig: a cluster in any zones of its region, and the credentials of
# the service account instead of the machine's.
apiVersion: v1
kind: ConfigMap
metadata: {name: gce-cloud-config, namespace: kube-system}
data:
  cloud-config: |
    [global]
    regional = true
    multizone = true
    token-url = "nil"
    {{- range $tags }}
    node-tags = {{ . | quote }}
    {{- end }}
{{- end }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: cloud-controller-manager
  namespace: kube-system
  labels: {component: cloud-controller-manager}
spec:
  selector:
    matchLabels: {component: cloud-controller-manager}
  template:
    metadata:
      labels: {component: cloud-controller-manager, tier: control-plane, k8s-app: gce-cloud-controller-manager}
      {{- with $tags }}
      # The controller reads its configuration only at startup.
      annotations: {kubeone.io/configuration: "{{ toJson . | sha256sum | trunc 16 }}"}
      {{- end }}
    spec:
      serviceAccountName: cloud-controller-manager
      priorityClassName: system-cluster-critical
      hostNetwork: true
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: node.cloudprovider.kubernetes.io/uninitialized, value: "true", effect: NoSchedule}
        - {key: node.kubernetes.io/not-ready, effect: NoSchedule}
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      containers:
        - name: cloud-controller-manager
          image: "{{ .Images.controller }}"
          args:
            - --v=2
            - --cloud-provider=gce
            - --cloud-config=/etc/kubernetes/cloud/cloud-config
            - --cluster-name={{ .Config.Name }}
            - --allocate-node-cidrs=false
            - --configure-cloud-routes=false
            - --controllers=*,-node-ipam-controller,-node-route-controller
          env:
            - {name: GOOGLE_APPLICATION_CREDENTIALS, value: /etc/cloud-sa/cloud-sa.json}
          livenessProbe:
            httpGet: {host: 127.0.0.1, path: /healthz, port: 10258, scheme: HTTPS}
            initialDelaySeconds: 15
            periodSeconds: 10
            timeoutSeconds: 15
          resources:
            requests: {cpu: 200m}
          volumeMounts:
            - {name: cloud-sa, mountPath: /etc/cloud-sa, readOnly: true}
            - {name: cloud-config, mountPath: /etc/kubernetes/cloud, readOnly: true}
      volumes:
        - name: cloud-sa
          secret:
            secretName: kubeone-ccm-credentials
            items: [{key: GOOGLE_CREDENTIALS, path: cloud-sa.json}]
        - name: cloud-config
          {{- if $given }}
          secret: {secretName: cloud-config}
          {{- else }}
          configMap: {name: gce-cloud-config}
          {{- end }}
