{{- $kubeconfig := .Credentials.KUBEVIRT_KUBECONFIG | default "" }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: kubevirt-csi-controller-sa, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: csi-kubevirt-controller}
rules:
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, watch, create, update, patch, delete]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, watch, update, patch]}
  - {apiGroups: [""], resources: [persistentvolumeclaims/status], verbs: [update, patch]}
  - {apiGroups: [""], resources: [nodes, pods], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [events], verbs: [get, list, watch, create, update, patch]}
  - {apiGroups: [storage.k8s.io], resources: [storageclasses, csinodes, volumeattributesclasses], verbs: [get, list, watch]}
  - {apiGroups: [storage.k8s.io], resources: [volumeattachments], verbs: [get, list, watch, update, patch]}
  - {apiGroups: [storage.k8s.io], resources: [volumeattachments/status], verbs: [patch]}
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotclasses], verbs: [get, list, watch]}
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshots], verbs: [get, list, watch, update]}
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshotcontents]
    verbs: [get, list, watch, create, update, patch, delete]
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotcontents/status], verbs: [update, patch]}
  - {apiGroups: [""], resources: [secrets], verbs: [get, list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: csi-kubevirt-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: csi-kubevirt-controller}
subjects:
  - {kind: ServiceAccount, name: kubevirt-csi-controller-sa, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: csi-kubevirt-controller, namespace: kube-system}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, update, patch, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: csi-kubevirt-controller, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: csi-kubevirt-controller}
subjects:
  - {kind: ServiceAccount, name: kubevirt-csi-controller-sa, namespace: kube-system}
---
# The way into the cluster that the machines run in: given as it is, or in base64.
apiVersion: v1
kind: Secret
metadata: {name: kubevirt-csi-infra-kubeconfig, namespace: kube-system}
data:
  kubeconfig: {{ $kubeconfig | contains "apiVersion" | ternary (b64enc $kubeconfig) $kubeconfig | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kubevirt-csi-controller, namespace: kube-system}
spec:
  replicas: 1
  selector: {matchLabels: {app: kubevirt-csi-driver}}
  template:
    metadata: {labels: {app: kubevirt-csi-driver}}
    spec:
      serviceAccountName: kubevirt-csi-controller-sa
      priorityClassName: system-cluster-critical
      nodeSelector: {kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      containers:
        - name: csi-driver
          image: "{{ .Images.driver }}"
          args:
            - --v=5
            - --endpoint=unix:///csi/csi.sock
            - --run-node-service=false
            - --run-controller-service=true
            - --infra-cluster-kubeconfig=/etc/kubernetes/infra/kubeconfig
            - --infra-cluster-namespace={{ .Config.CloudProvider.Kubevirt.InfraNamespace }}
            - --infra-cluster-labels=csi-driver/cluster=tenant
          env:
            - {name: KUBE_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
          ports:
            - {name: healthz, containerPort: 10301}
          livenessProbe:
            httpGet: {path: /healthz, port: healthz}
            initialDelaySeconds: 10
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 5
          volumeMounts:
            - {name: socket, mountPath: /csi}
            - {name: infra, mountPath: /etc/kubernetes/infra, readOnly: true}
          resources: {requests: {cpu: 10m, memory: 40Mi}}
        - name: csi-provisioner
          image: "{{ .Images.provisioner }}"
          args:
            - --csi-address=/csi/csi.sock
            - --default-fstype=ext4
            - --timeout=3m
            - --retry-interval-max=1m
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-attacher
          image: "{{ .Images.attacher }}"
          args:
            - --csi-address=/csi/csi.sock
            - --timeout=3m
            - --retry-interval-max=1m
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-resizer
          image: "{{ .Images.resizer }}"
          args:
            - --csi-address=/csi/csi.sock
            - --timeout=3m
            - --handle-volume-inuse-error=false
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-snapshotter
          image: "{{ .Images.snapshotter }}"
          args:
            - --csi-address=/csi/csi.sock
            - --timeout=3m
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: liveness-probe
          image: "{{ .Images.liveness }}"
          args:
            - --csi-address=/csi/csi.sock
            - --probe-timeout=3s
            - --health-port=10301
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
      volumes:
        - {name: socket, emptyDir: {}}
        - {name: infra, secret: {secretName: kubevirt-csi-infra-kubeconfig}}
