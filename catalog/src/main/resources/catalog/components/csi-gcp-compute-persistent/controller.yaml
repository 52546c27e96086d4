apiVersion: v1
kind: ServiceAccount
metadata: {name: csi-gce-pd-controller-sa, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: csi-gcp-compute-persistent-controller}
rules:
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, watch, create, update, patch, delete]}
  - {apiGroups: [""], resources: [persistentvolumeclaims], verbs: [get, list, watch, update]}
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
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: csi-gcp-compute-persistent-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: csi-gcp-compute-persistent-controller}
subjects:
  - {kind: ServiceAccount, name: csi-gce-pd-controller-sa, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: csi-gcp-compute-persistent-controller, namespace: kube-system}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, update, patch, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: csi-gcp-compute-persistent-controller, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: csi-gcp-compute-persistent-controller}
subjects:
  - {kind: ServiceAccount, name: csi-gce-pd-controller-sa, namespace: kube-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: csi-gce-pd-controller, namespace: kube-system}
spec:
  replicas: 1
  # Pods listen on host ports, so the old pod must stop before the new one can start on the same node.
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: gcp-compute-persistent-disk-csi-driver}}
  template:
    metadata: {labels: {app: gcp-compute-persistent-disk-csi-driver}}
    spec:
      serviceAccountName: csi-gce-pd-controller-sa
      priorityClassName: system-cluster-critical
      nodeSelector: {kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      hostNetwork: true
      containers:
        - name: gce-pd-driver
          image: "{{ .Images.driver }}"
          args:
            - --v=5
            - --endpoint=unix:/csi/csi.sock
            - --run-node-service=false
            - --supports-dynamic-iops-provisioning=hyperdisk-balanced,hyperdisk-extreme
            - --supports-dynamic-throughput-provisioning=hyperdisk-balanced,hyperdisk-throughput,hyperdisk-ml
          env:
            - {name: GOOGLE_APPLICATION_CREDENTIALS, value: /etc/cloud-sa/cloud-sa.json}
          command: [/gce-pd-csi-driver]
          volumeMounts:
            - {name: socket, mountPath: /csi}
            - {name: cloud-sa, mountPath: /etc/cloud-sa, readOnly: true}
          resources: {requests: {cpu: 10m, memory: 40Mi}}
        - name: csi-provisioner
          image: "{{ .Images.provisioner }}"
          args:
            - --csi-address=/csi/csi.sock
            - --feature-gates=Topology=true
            - --timeout=250s
            - --extra-create-metadata
            - --default-fstype=ext4
            - --controller-publish-readonly=true
            - --leader-election
            - --leader-election-namespace=kube-system
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-attacher
          image: "{{ .Images.attacher }}"
          args:
            - --csi-address=/csi/csi.sock
            - --timeout=250s
            - --leader-election
            - --leader-election-namespace=kube-system
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-resizer
          image: "{{ .Images.resizer }}"
          args:
            - --csi-address=/csi/csi.sock
            - --handle-volume-inuse-error=false
            - --leader-election
            - --leader-election-namespace=kube-system
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-snapshotter
          image: "{{ .Images.snapshotter }}"
          args:
            - --csi-address=/csi/csi.sock
            - --timeout=300s
            - --leader-election
            - --leader-election-namespace=kube-system
            - --retry-interval-max=60s
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
      volumes:
        - {name: socket, emptyDir: {}}
        - name: cloud-sa
          secret:
            secretName: kubeone-ccm-credentials
            items: [{key: GOOGLE_CREDENTIALS, path: cloud-sa.json}]
