apiVersion: v1
kind: ServiceAccount
metadata: {name: csi-cinder-controller-sa, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: csi-openstack-cinder-controller}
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
metadata: {name: csi-openstack-cinder-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: csi-openstack-cinder-controller}
subjects:
  - {kind: ServiceAccount, name: csi-cinder-controller-sa, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: csi-openstack-cinder-controller, namespace: kube-system}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, update, patch, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: csi-openstack-cinder-controller, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: csi-openstack-cinder-controller}
subjects:
  - {kind: ServiceAccount, name: csi-cinder-controller-sa, namespace: kube-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: openstack-cinder-csi-controllerplugin, namespace: kube-system}
spec:
  replicas: 1
  selector: {matchLabels: {app: openstack-cinder-csi, component: controllerplugin, release: cinder-csi}}
  template:
    metadata: {labels: {app: openstack-cinder-csi, component: controllerplugin, release: cinder-csi}}
    spec:
      serviceAccountName: csi-cinder-controller-sa
      priorityClassName: system-cluster-critical
      nodeSelector: {kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      containers:
        - name: cinder-csi-plugin
          image: "{{ .Images.driver }}"
          args:
            - /bin/cinder-csi-plugin
            - --v=1
            - --endpoint=unix://csi/csi.sock
            - --cloud-config=/etc/config/cloud-config
            - --cluster={{ .Params.CLUSTER_NAME | default .Config.Name }}
            - --provide-node-service=false
          ports:
            - {name: healthz, containerPort: 9808}
          livenessProbe:
            httpGet: {path: /healthz, port: healthz}
            initialDelaySeconds: 10
            periodSeconds: 60
            timeoutSeconds: 10
            failureThreshold: 5
          volumeMounts:
            - {name: socket, mountPath: /csi}
            - {name: cloud-config, mountPath: /etc/config, readOnly: true}
          resources: {requests: {cpu: 10m, memory: 40Mi}}
          securityContext: {readOnlyRootFilesystem: true, seccompProfile: {type: RuntimeDefault}}
        - name: csi-attacher
          image: "{{ .Images.attacher }}"
          args:
            - --csi-address=/csi/csi.sock
            - --timeout=3m
            - --leader-election=true
            - --default-fstype=ext4
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          securityContext: {readOnlyRootFilesystem: true, seccompProfile: {type: RuntimeDefault}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-provisioner
          image: "{{ .Images.provisioner }}"
          args:
            - --csi-address=/csi/csi.sock
            - --timeout=3m
            - --leader-election=true
            - --default-fstype=ext4
            - --feature-gates=Topology=true
            - --extra-create-metadata
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          securityContext: {readOnlyRootFilesystem: true, seccompProfile: {type: RuntimeDefault}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-snapshotter
          image: "{{ .Images.snapshotter }}"
          args:
            - --csi-address=/csi/csi.sock
            - --timeout=3m
            - --leader-election=true
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          securityContext: {readOnlyRootFilesystem: true, seccompProfile: {type: RuntimeDefault}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-resizer
          image: "{{ .Images.resizer }}"
          args:
            - --csi-address=/csi/csi.sock
            - --timeout=3m
            - --handle-volume-inuse-error=false
            - --leader-election=true
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          securityContext: {readOnlyRootFilesystem: true, seccompProfile: {type: RuntimeDefault}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: liveness-probe
          image: "{{ .Images.liveness }}"
          args:
            - --csi-address=/csi/csi.sock
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          securityContext: {readOnlyRootFilesystem: true, seccompProfile: {type: RuntimeDefault}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
      volumes:
        - {name: socket, emptyDir: {}}
        - {name: cloud-config, secret: {secretName: cloud-config}}
