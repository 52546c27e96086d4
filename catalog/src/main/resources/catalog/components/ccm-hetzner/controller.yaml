apiVersion: v1
kind: ServiceAccount
metadata: {name: hcloud-cloud-controller-manager, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "system:hcloud-cloud-controller-manager"}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [""], resources: [nodes], verbs: ["*"]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch]}
  - {apiGroups: [""], resources: [services], verbs: [list, watch]}
  - {apiGroups: [""], resources: [services/status], verbs: [patch, update]}
  - {apiGroups: [""], resources: [serviceaccounts], verbs: [create]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create, get, list, watch, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "system:hcloud-cloud-controller-manager:restricted"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:hcloud-cloud-controller-manager"}
subjects:
  - {kind: ServiceAccount, name: hcloud-cloud-controller-manager, namespace: kube-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: hcloud-cloud-controller-manager, namespace: kube-system}
spec:
  replicas: 1
  # Pods listen on host ports, so the old pod must stop before the new one can start on the same node.
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  revisionHistoryLimit: 2
  selector:
    matchLabels: {app.kubernetes.io/instance: hccm, app.kubernetes.io/name: hcloud-cloud-controller-manager}
  template:
    metadata:
      labels: {app.kubernetes.io/instance: hccm, app.kubernetes.io/name: hcloud-cloud-controller-manager}
    spec:
      serviceAccountName: hcloud-cloud-controller-manager
      priorityClassName: system-cluster-critical
      # There is no pod network nor DNS before nodes are initialised.
      hostNetwork: true
      dnsPolicy: Default
      tolerations:
        - {key: node.cloudprovider.kubernetes.io/uninitialized, value: "true", effect: NoSchedule}
        - {key: node.kubernetes.io/not-ready, operator: Exists}
        - {key: CriticalAddonsOnly, operator: Exists}
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: hcloud-cloud-controller-manager
          image: "{{ .Images.controller }}"
          args:
            - --cloud-provider=hcloud
            - --allow-untagged-cloud
            - --allocate-node-cidrs=false
            - --configure-cloud-routes=false
            - --leader-elect=false
            - --route-reconciliation-period=30s
            - --webhook-secure-port=0
            {{- with .Params.CCM_CONCURRENT_SERVICE_SYNCS }}
            - --concurrent-service-syncs={{ . }}
            {{- end }}
          env:
            - name: HCLOUD_TOKEN
              valueFrom: {secretKeyRef: {name: kubeone-ccm-credentials, key: HCLOUD_TOKEN}}
            # Of dedicated servers, for whoever has some: a Secret of one's own.
            - name: ROBOT_USER
              valueFrom: {secretKeyRef: {name: hcloud, key: robot-user, optional: true}}
            - name: ROBOT_PASSWORD
              valueFrom: {secretKeyRef: {name: hcloud, key: robot-password, optional: true}}
            {{- with .Config.CloudProvider.Hetzner.NetworkID }}
            - {name: HCLOUD_NETWORK, value: {{ . | quote }}}
            - {name: HCLOUD_LOAD_BALANCERS_USE_PRIVATE_IP, value: "true"}
            {{- end }}
          ports:
            - {name: metrics, containerPort: 8233}
          resources:
            requests: {cpu: 100m, memory: 50Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
