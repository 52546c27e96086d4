apiVersion: v1
kind: ServiceAccount
metadata: {name: vsphere-csi-controller, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: csi-vsphere-controller}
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
  - {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch, create]}
  - apiGroups: [cns.vmware.com]
    resources:
      - triggercsifullsyncs
      - cnsvspherevolumemigrations
      - cnsvolumeinfoes
      - cnsvolumeoperationrequests
      - csinodetopologies
    verbs: [get, list, watch, create, update, delete]
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get, create, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: csi-vsphere-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: csi-vsphere-controller}
subjects:
  - {kind: ServiceAccount, name: vsphere-csi-controller, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: csi-vsphere-controller, namespace: kube-system}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, update, patch, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: csi-vsphere-controller, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: csi-vsphere-controller}
subjects:
  - {kind: ServiceAccount, name: vsphere-csi-controller, namespace: kube-system}
---
apiVersion: v1
kind: Secret
metadata: {name: vsphere-config-secret, namespace: kube-system}
data:
  csi-vsphere.conf: {{ .CSIConfig | b64enc | quote }}
---
# What the driver does beside the usual.
apiVersion: v1
kind: ConfigMap
metadata: {name: internal-feature-states.csi.vsphere.vmware.com, namespace: kube-system}
data: {csi-migration: "true", trigger-csi-fullsync: "false", pv-to-backingdiskobjectid-mapping: "false"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: vsphere-csi-controller, namespace: kube-system}
spec:
  replicas: {{ len .Config.ControlPlane.Hosts | min 3 }}
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: vsphere-csi-controller}}
  template:
    metadata: {labels: {app: vsphere-csi-controller}}
    spec:
      serviceAccountName: vsphere-csi-controller
      priorityClassName: system-cluster-critical
      nodeSelector: {kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      dnsPolicy: Default
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: vsphere-csi-controller}}}
      containers:
        - name: vsphere-csi-controller
          image: "{{ .Images.driver }}"
          args:
            - --fss-name=internal-feature-states.csi.vsphere.vmware.com
            - --fss-namespace=$(CSI_NAMESPACE)
            - --enable-profile-server=false
          env:
            - {name: CSI_ENDPOINT, value: unix:///csi/csi.sock}
            - {name: X_CSI_MODE, value: controller}
            - {name: X_CSI_SPEC_DISABLE_LEN_CHECK, value: "true"}
            - {name: X_CSI_SERIAL_VOL_ACCESS_TIMEOUT, value: 3m}
            - {name: VSPHERE_CSI_CONFIG, value: /etc/cloud/csi-vsphere.conf}
            - {name: LOGGER_LEVEL, value: PRODUCTION}
            - {name: INCLUSTER_CLIENT_QPS, value: "100"}
            - {name: INCLUSTER_CLIENT_BURST, value: "100"}
            - {name: CSI_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          ports:
            - {name: healthz, containerPort: 9808}
          livenessProbe:
            httpGet: {path: /healthz, port: healthz}
            initialDelaySeconds: 30
            periodSeconds: 180
            timeoutSeconds: 10
            failureThreshold: 5
          securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532}
          volumeMounts:
            - {name: socket, mountPath: /csi}
            - {name: config, mountPath: /etc/cloud, readOnly: true}
          resources: {requests: {cpu: 10m, memory: 40Mi}}
        - name: vsphere-syncer
          image: "{{ .Images.syncer }}"
          args:
            - --leader-election
            - --leader-election-lease-duration=30s
            - --leader-election-renew-deadline=20s
            - --leader-election-retry-period=10s
            - --fss-name=internal-feature-states.csi.vsphere.vmware.com
            - --fss-namespace=$(CSI_NAMESPACE)
            - --enable-profile-server=false
          env:
            - {name: FULL_SYNC_INTERVAL_MINUTES, value: "30"}
            - {name: VSPHERE_CSI_CONFIG, value: /etc/cloud/csi-vsphere.conf}
            - {name: LOGGER_LEVEL, value: PRODUCTION}
            - {name: INCLUSTER_CLIENT_QPS, value: "100"}
            - {name: INCLUSTER_CLIENT_BURST, value: "100"}
            - {name: CSI_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532}
          volumeMounts:
            - {name: config, mountPath: /etc/cloud, readOnly: true}
          resources: {requests: {cpu: 10m, memory: 40Mi}}
        - name: csi-attacher
          image: "{{ .Images.attacher }}"
          args:
            - --csi-address=/csi/csi.sock
            - --worker-threads=100
            - --timeout=300s
            - --kube-api-qps=100
            - --kube-api-burst=100
            - --leader-election
            - --leader-election-lease-duration=120s
            - --leader-election-renew-deadline=60s
            - --leader-election-retry-period=30s
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-resizer
          image: "{{ .Images.resizer }}"
          args:
            - --csi-address=/csi/csi.sock
            - --handle-volume-inuse-error=false
            - --feature-gates=RecoverVolumeExpansionFailure=false
            - --timeout=300s
            - --kube-api-qps=100
            - --kube-api-burst=100
            - --leader-election
            - --leader-election-lease-duration=120s
            - --leader-election-renew-deadline=60s
            - --leader-election-retry-period=30s
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-provisioner
          image: "{{ .Images.provisioner }}"
          args:
            - --csi-address=/csi/csi.sock
            - --default-fstype=ext4
            - --timeout=300s
            - --kube-api-qps=100
            - --kube-api-burst=100
            - --leader-election
            - --leader-election-lease-duration=120s
            - --leader-election-renew-deadline=60s
            - --leader-election-retry-period=30s
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-snapshotter
          image: "{{ .Images.snapshotter }}"
          args:
            - --csi-address=/csi/csi.sock
            - --extra-create-metadata
            - --timeout=300s
            - --kube-api-qps=100
            - --kube-api-burst=100
            - --leader-election
            - --leader-election-lease-duration=120s
            - --leader-election-renew-deadline=60s
            - --leader-election-retry-period=30s
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: liveness-probe
          image: "{{ .Images.liveness }}"
          args:
            - --csi-address=/csi/csi.sock
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
      volumes:
        - {name: socket, emptyDir: {}}
        - {name: config, secret: {secretName: vsphere-config-secret}}
