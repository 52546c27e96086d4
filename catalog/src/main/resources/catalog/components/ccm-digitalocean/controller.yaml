apiVersion: v1
kind: ServiceAccount
metadata: {name: cloud-controller-manager, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "system:cloud-controller-manager"}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, watch, list, create, update, delete]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [""], resources: [nodes], verbs: ["*"]}
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch]}
  - {apiGroups: [""], resources: [services, services/status], verbs: [list, patch, update, watch]}
  - {apiGroups: [""], resources: [serviceaccounts], verbs: [create]}
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, update, watch]}
  - {apiGroups: [""], resources: [endpoints], verbs: [create, get, list, watch, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "system:cloud-controller-manager"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:cloud-controller-manager"}
subjects:
  - {kind: ServiceAccount, name: cloud-controller-manager, namespace: kube-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: digitalocean-cloud-controller-manager, namespace: kube-system}
spec:
  replicas: 1
  # Pods listen on host ports, so the old pod must stop before the new one can start on the same node.
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  revisionHistoryLimit: 2
  selector:
    matchLabels: {app: digitalocean-cloud-controller-manager}
  template:
    metadata:
      labels: {app: digitalocean-cloud-controller-manager}
    spec:
      serviceAccountName: cloud-controller-manager
      priorityClassName: system-cluster-critical
      # It asks the droplet's metadata, and DNS of the cluster starts behind it.
      hostNetwork: true
      dnsPolicy: Default
      tolerations:
        - {key: node.cloudprovider.kubernetes.io/uninitialized, value: "true", effect: NoSchedule}
        - {key: node.kubernetes.io/not-ready, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      containers:
        - name: digitalocean-cloud-controller-manager
          image: "{{ .Images.controller }}"
          command: [/bin/digitalocean-cloud-controller-manager, --leader-elect=false]
          env:
            - name: DO_ACCESS_TOKEN
              valueFrom: {secretKeyRef: {name: kubeone-ccm-credentials, key: DIGITALOCEAN_TOKEN}}
          resources:
            requests: {cpu: 100m, memory: 50Mi}
