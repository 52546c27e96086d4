apiVersion: v1
kind: ServiceAccount
metadata: {name: cloud-controller-manager, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "system:cloud-controller-manager"}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
  - {apiGroups: [""], resources: [nodes, persistentvolumes], verbs: ["*"]}
  - {apiGroups: [""], resources: [nodes/status, services/status], verbs: [patch]}
  - {apiGroups: [""], resources: [services], verbs: [list, patch, update, watch]}
  - {apiGroups: [""], resources: [serviceaccounts], verbs: [create, get]}
  - {apiGroups: [""], resources: [serviceaccounts/token], verbs: [create]}
  - {apiGroups: [""], resources: [endpoints], verbs: [create, get, list, watch, update]}
  - {apiGroups: [""], resources: [configmaps, secrets], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "system:cloud-controller-manager"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:cloud-controller-manager"}
subjects:
  - {kind: ServiceAccount, name: cloud-controller-manager, namespace: kube-system}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: openstack-cloud-controller-manager
  namespace: kube-system
  labels: {k8s-app: openstack-cloud-controller-manager}
spec:
  # As KubeOne has them: a selector never changes.
  selector:
    matchLabels: {app: openstack-cloud-controller-manager, component: controllermanager, release: openstack-ccm}
  template:
    metadata:
      labels:
        app: openstack-cloud-controller-manager
        component: controllermanager
        release: openstack-ccm
        k8s-app: openstack-cloud-controller-manager
    spec:
      serviceAccountName: cloud-controller-manager
      priorityClassName: system-cluster-critical
      hostNetwork: true
      securityContext: {runAsUser: 1001, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      nodeSelector: {node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: node.cloudprovider.kubernetes.io/uninitialized, value: "true", effect: NoSchedule}
        - {key: node.kubernetes.io/not-ready, effect: NoSchedule}
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      containers:
        - name: openstack-cloud-controller-manager
          image: "{{ .Images.controller }}"
          args:
            - /bin/openstack-cloud-controller-manager
            - --v=1
            - --cloud-provider=openstack
            - --cloud-config=/etc/config/cloud-config
            - --cluster-name={{ .Params.CLUSTER_NAME | default .Config.Name }}
            - --use-service-account-credentials=false
            - --controllers=cloud-node,cloud-node-lifecycle,route,service
            - --bind-address=127.0.0.1
          resources:
            requests: {cpu: 200m}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: cloud-config, mountPath: /etc/config, readOnly: true}
            - {name: ca-certs, mountPath: /etc/ssl/certs, readOnly: true}
            # The host's /etc/ssl/certs links into the first on the RHEL family, and into the second on Flatcar.
            - {name: pki, mountPath: /etc/pki, readOnly: true}
            - {name: shared-ca-certs, mountPath: /usr/share/ca-certificates, readOnly: true}
      volumes:
        - name: cloud-config
          secret: {secretName: cloud-config}
        - name: ca-certs
          hostPath: {path: /etc/ssl/certs, type: DirectoryOrCreate}
        - name: pki
          hostPath: {path: /etc/pki, type: DirectoryOrCreate}
        - name: shared-ca-certs
          hostPath: {path: /usr/share/ca-certificates, type: DirectoryOrCreate}
