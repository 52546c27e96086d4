apiVersion: v1
kind: ServiceAccount
metadata: {name: operating-system-manager, namespace: kube-system}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: operating-system-manager-webhook, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "system:operating-system-manager"}
rules:
  - apiGroups: [operatingsystemmanager.k8c.io]
    resources: [operatingsystemprofiles, operatingsystemconfigs]
    verbs: ["*"]
  - {apiGroups: [cluster.k8s.io], resources: [machinedeployments], verbs: [get, list, watch, patch, update]}
  # Bootstrap tokens, and values that a providerSpec refers to.
  - {apiGroups: [""], resources: [secrets, configmaps], verbs: [get, list, watch]}
  - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "system:operating-system-manager"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:operating-system-manager"}
subjects:
  - {kind: ServiceAccount, name: operating-system-manager, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: operating-system-manager-webhook}
rules:
  - {apiGroups: [operatingsystemmanager.k8c.io], resources: [operatingsystemprofiles], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: operating-system-manager-webhook}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operating-system-manager-webhook}
subjects:
  - {kind: ServiceAccount, name: operating-system-manager-webhook, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: operating-system-manager, namespace: kube-system}
rules:
  - {apiGroups: [""], resources: [events], verbs: [create, patch]}
  - {apiGroups: [""], resources: [configmaps, secrets], verbs: [create, get, list, update]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: ["*"]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: operating-system-manager, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: operating-system-manager}
subjects:
  - {kind: ServiceAccount, name: operating-system-manager, namespace: kube-system}
---
# The configurations that machines fetch.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: operating-system-manager, namespace: cloud-init-settings}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [create, delete, get, list, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: operating-system-manager, namespace: cloud-init-settings}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: operating-system-manager}
subjects:
  - {kind: ServiceAccount, name: operating-system-manager, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: operating-system-manager, namespace: kube-public}
rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [cluster-info], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: operating-system-manager, namespace: kube-public}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: operating-system-manager}
subjects:
  - {kind: ServiceAccount, name: operating-system-manager, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: operating-system-manager, namespace: default}
rules:
  # The API server's address, where cluster-info cannot be read.
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: operating-system-manager, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: operating-system-manager}
subjects:
  - {kind: ServiceAccount, name: operating-system-manager, namespace: kube-system}
