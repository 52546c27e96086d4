apiVersion: v1
kind: ServiceAccount
metadata: {name: machine-controller, namespace: kube-system}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: machine-controller-webhook, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: machine-controller}
rules:
  - apiGroups: [cluster.k8s.io]
    resources: [machinedeployments, machinedeployments/status, machines, machinesets, machinesets/status]
    verbs: ["*"]
  - {apiGroups: [""], resources: [nodes], verbs: ["*"]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch]}
  # Nodes are drained, and volumes detached, before an instance goes.
  - {apiGroups: [""], resources: [pods], verbs: [get, list]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
  - {apiGroups: [storage.k8s.io], resources: [volumeattachments], verbs: [get, list, watch]}
  # A providerSpec may refer to values in Secrets and ConfigMaps.
  - {apiGroups: [""], resources: [persistentvolumes, secrets, configmaps], verbs: [get, list, watch]}
  # It looks for machines of an older API, and moves them.
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get, list, watch]}
  # Kubelets of machines serve with certificates of the cluster.
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests], verbs: [get, list, watch]}
  - {apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests/approval], verbs: [update]}
  - {apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [kubernetes.io/kubelet-serving], verbs: [approve]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: machine-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: machine-controller}
subjects:
  - {kind: ServiceAccount, name: machine-controller, namespace: kube-system}
---
# Bootstrap tokens of machines are in this group.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "machine-controller:kubelet-bootstrap"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:node-bootstrapper"}
subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:bootstrappers:machine-controller:default-node-token"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "machine-controller:node-signer"}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: "system:certificates.k8s.io:certificatesigningrequests:nodeclient"
subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:bootstrappers:machine-controller:default-node-token"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: machine-controller, namespace: kube-system}
rules:
  - {apiGroups: [""], resources: [secrets, configmaps], verbs: [create, list, update, watch]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: ["*"]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: machine-controller, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: machine-controller}
subjects:
  - {kind: ServiceAccount, name: machine-controller, namespace: kube-system}
---
# Where the cluster is: cluster-info, and the addresses of its API servers.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: machine-controller, namespace: kube-public}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: machine-controller, namespace: kube-public}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: machine-controller}
subjects:
  - {kind: ServiceAccount, name: machine-controller, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: machine-controller, namespace: default}
rules:
  - {apiGroups: [""], resources: [endpoints], verbs: [get, list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: machine-controller, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: machine-controller}
subjects:
  - {kind: ServiceAccount, name: machine-controller, namespace: kube-system}
---
# To validate a providerSpec, the webhook reads the Secrets and ConfigMaps that it refers to.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: machine-controller-webhook}
rules:
  - {apiGroups: [""], resources: [secrets, configmaps], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: machine-controller-webhook}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: machine-controller-webhook}
subjects:
  - {kind: ServiceAccount, name: machine-controller-webhook, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: machine-controller-webhook, namespace: kube-system}
rules:
  - {apiGroups: [operatingsystemmanager.k8c.io], resources: [operatingsystemprofiles], verbs: [get, list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: machine-controller-webhook, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: machine-controller-webhook}
subjects:
  - {kind: ServiceAccount, name: machine-controller-webhook, namespace: kube-system}
