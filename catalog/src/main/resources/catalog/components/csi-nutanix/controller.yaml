{{- $prism := .Credentials }}
{{- $key := printf "%v:%v:%v:%v" $prism.NUTANIX_ENDPOINT $prism.NUTANIX_PORT $prism.NUTANIX_USERNAME $prism.NUTANIX_PASSWORD | b64enc }}
apiVersion: v1
kind: ServiceAccount
metadata: {name: nutanix-csi-controller, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: csi-nutanix-controller}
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
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshots/status], verbs: [update]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update, patch, delete]}
  - {apiGroups: [""], resources: [configmaps, namespaces], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [secrets], verbs: [get, list, watch, create, update, patch, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: csi-nutanix-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: csi-nutanix-controller}
subjects:
  - {kind: ServiceAccount, name: nutanix-csi-controller, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: csi-nutanix-controller, namespace: kube-system}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, update, patch, delete]}
  - {apiGroups: [""], resources: [configmaps], verbs: [create, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: csi-nutanix-controller, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: csi-nutanix-controller}
subjects:
  - {kind: ServiceAccount, name: nutanix-csi-controller, namespace: kube-system}
---
# The driver itself signs in with the first, storage classes name the second.
apiVersion: v1
kind: Secret
metadata: {name: ntnx-pc-secret, namespace: kube-system}
data: {key: {{ $key }}}
---
apiVersion: v1
kind: Secret
metadata: {name: ntnx-secret, namespace: kube-system}
data: {key: {{ $key }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: ntnx-init-configmap, namespace: kube-system}
data:
  usePC: "true"
  usePEFallback: "false"
  usePETopology: "false"
  associateCategoriesToVolume: "true"
  kubernetesClusterDeploymentType: non-bare-metal
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: nutanix-csi-controller, namespace: kube-system}
spec:
  replicas: 1
  # Pods listen on host ports, so the old pod must stop before the new one can start on the same node.
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: nutanix-csi-controller}}
  template:
    metadata: {labels: {app: nutanix-csi-controller}}
    spec:
      serviceAccountName: nutanix-csi-controller
      priorityClassName: system-cluster-critical
      nodeSelector: {kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      hostNetwork: true
      initContainers:
        # Checks Prism Central's version. The driver reads the ConfigMaps named here, and only this check writes any.
        - name: precheck
          image: "{{ .Images.precheck }}"
          env:
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: RELEASE_NAMESPACE, value: kube-system}
            - {name: MIN_SUPPORTED_PC_VERSION, value: pc.7.5}
            - {name: USE_PC, value: "true"}
            - {name: USE_PE_FALLBACK, value: "false"}
            - {name: USE_MIXED_MODE, value: "false"}
            - {name: KUBERNETES_CLUSTER_DEPLOYMENT_TYPE, value: non-bare-metal}
            - {name: CSI_PC_SECRET_DIR, value: /var/run/ntnx-secret-dir}
            - {name: CSI_CATEGORY_CONFIGMAP_NAME, value: ntnx-cluster-configmap}
            - {name: CSI_CATEGORY_CONFIGMAP_NAMESPACE, value: kube-system}
            - {name: CSI_CATEGORYID_CONFIGMAP_NAME, value: nutanix-csi-storage-category-id}
            - {name: CSI_PROJECT_DEPLOYMENT_INFO_CONFIGMAP_NAME, value: nutanix-csi-storage-project-deployment-info}
            - {name: PRECHECK_CONFIGMAP_NAME, value: nutanix-csi-storage-precheck-configmap}
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: prism, mountPath: /var/run/ntnx-secret-dir, readOnly: true}
      containers:
        - name: nutanix-csi-plugin
          image: "{{ .Images.driver }}"
          args:
            - --endpoint=unix:///csi/csi.sock
            - --nodeid=$(NODE_ID)
            - --drivername=csi.nutanix.com
            - --files-ro-volumes-clone-enabled=false
            - --force-detach-existing-client-for-sync-rep-vol=false
            - --force-detach-existing-client-in-pe-mode=true
            - --enable-rw-multi-support=false
            - --use-mixed-mode=false
            - --metrics-port=9815
          env:
            - {name: NODE_ID, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: CSI_SECRET_DIR, value: /var/run/ntnx-secret-dir}
            - {name: CSI_INIT_CONFIGMAP_NAME, value: ntnx-init-configmap}
            - {name: CSI_INIT_CONFIGMAP_NAMESPACE, value: kube-system}
            - {name: CSI_CONTROLLER_POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: CSI_CATEGORY_CONFIGMAP_NAME, value: ntnx-cluster-configmap}
            - {name: CSI_CATEGORY_CONFIGMAP_NAMESPACE, value: kube-system}
            - {name: CSI_CATEGORYID_CONFIGMAP_NAME, value: nutanix-csi-storage-category-id}
            - {name: CSI_JWT_TOKEN_DIR, value: /var/run/ntnx-token-dir}
            - {name: CSI_PE_SECRET_DIR, value: /var/run/ntnx-pe-secret-dir}
            - {name: CSI_PROJECT_DEPLOYMENT_INFO_CONFIGMAP_NAME, value: nutanix-csi-storage-project-deployment-info}
            - {name: RELEASE_NAMESPACE, value: kube-system}
            - {name: CSI_PLUGIN_TYPE, value: CONTROLLER_PLUGIN}
          ports:
            - {name: healthz, containerPort: 9807}
            - {name: metrics, containerPort: 9815}
          livenessProbe:
            httpGet: {path: /healthz, port: healthz}
            initialDelaySeconds: 60
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 5
          resources: {requests: {cpu: 100m, memory: 200Mi}}
          securityContext: {privileged: true}
          volumeMounts:
            - {name: socket, mountPath: /csi}
            - {name: prism, mountPath: /var/run/ntnx-secret-dir, readOnly: true}
            - {name: root, mountPath: /host, mountPropagation: HostToContainer}
        - name: authagent
          image: "{{ .Images.authAgent }}"
          args: [--nodeid=$(NODE_ID)]
          env:
            - {name: NODE_ID, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: CSI_CONTROLLER_POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: CSI_ENDPOINT, value: "unix:///csi/csi.sock"}
            - {name: USE_PC, value: "true"}
            - {name: CSI_SECRET_DIR, value: /var/run/ntnx-secret-dir}
            - {name: CSI_JWT_TOKEN_DIR, value: /var/run/ntnx-token-dir}
            - {name: CSI_JWT_TOKEN_FILE, value: ntnx-jwt-secret}
          resources: {requests: {cpu: 10m, memory: 100Mi}}
          volumeMounts:
            - {name: prism, mountPath: /var/run/ntnx-secret-dir, readOnly: true}
        - name: csi-provisioner
          image: "{{ .Images.provisioner }}"
          args:
            - --csi-address=/csi/csi.sock
            - --worker-threads=16
            - --extra-create-metadata=true
            - --default-fstype=ext4
            - --feature-gates=Topology=true
            - --prevent-volume-mode-conversion=true
            - --retry-interval-start=5s
            - --retry-interval-max=30m
            - --timeout=300s
            - --leader-election=true
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-attacher
          image: "{{ .Images.attacher }}"
          args:
            - --csi-address=/csi/csi.sock
            - --worker-threads=16
            - --retry-interval-start=5s
            - --retry-interval-max=300s
            - --timeout=300s
            - --leader-election=true
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-resizer
          image: "{{ .Images.resizer }}"
          args:
            - --csi-address=/csi/csi.sock
            - --handle-volume-inuse-error=false
            - --retry-interval-max=30m
            - --timeout=300s
            - --leader-election=true
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-snapshotter
          image: "{{ .Images.snapshotter }}"
          args:
            - --csi-address=/csi/csi.sock
            - --retry-interval-max=30m
            - --timeout=300s
            - --leader-election=true
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: liveness-probe
          image: "{{ .Images.liveness }}"
          args:
            - --csi-address=/csi/csi.sock
            - --http-endpoint=:9807
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
      volumes:
        - {name: socket, emptyDir: {}}
        - {name: prism, secret: {secretName: ntnx-pc-secret}}
        - {name: root, hostPath: {path: /, type: Directory}}
