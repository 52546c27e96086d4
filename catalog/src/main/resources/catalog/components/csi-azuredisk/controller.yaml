apiVersion: v1
kind: ServiceAccount
metadata: {name: csi-azuredisk-controller-sa, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: csi-azuredisk-controller}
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
  - {apiGroups: [""], resources: [secrets], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: csi-azuredisk-controller}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: csi-azuredisk-controller}
subjects:
  - {kind: ServiceAccount, name: csi-azuredisk-controller-sa, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: csi-azuredisk-controller, namespace: kube-system}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, update, patch, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: csi-azuredisk-controller, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: csi-azuredisk-controller}
subjects:
  - {kind: ServiceAccount, name: csi-azuredisk-controller-sa, namespace: kube-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: csi-azuredisk-controller, namespace: kube-system}
spec:
  replicas: {{ len .Config.ControlPlane.Hosts | min 2 }}
  # Pods listen on host ports, so the old pod must stop before the new one can start on the same node.
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: csi-azuredisk-controller}}
  template:
    metadata: {labels: {app: csi-azuredisk-controller}}
    spec:
      serviceAccountName: csi-azuredisk-controller-sa
      priorityClassName: system-cluster-critical
      nodeSelector: {kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ""}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      hostNetwork: true
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: csi-azuredisk-controller}}}
      securityContext: {seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: azuredisk
          image: "{{ .Images.driver }}"
          args:
            - --v=5
            - --endpoint=unix:///csi/csi.sock
            - --drivername=disk.csi.azure.com
            - --metrics-address=0.0.0.0:29604
            - --cloud-config-secret-name=cloud-config
            - --cloud-config-secret-namespace=kube-system
            - --allow-empty-cloud-config=false
            - --check-disk-lun-collision=true
            - --vmss-detach-timeout-seconds=200
          livenessProbe:
            httpGet: {host: localhost, path: /healthz, port: 29602}
            initialDelaySeconds: 30
            periodSeconds: 30
            timeoutSeconds: 10
            failureThreshold: 5
          volumeMounts:
            - {name: socket, mountPath: /csi}
          resources: {requests: {cpu: 10m, memory: 40Mi}}
        - name: csi-provisioner
          image: "{{ .Images.provisioner }}"
          args:
            - --csi-address=/csi/csi.sock
            - --feature-gates=Topology=true
            - --timeout=30s
            - --leader-election
            - --worker-threads=100
            - --extra-create-metadata=true
            - --strict-topology=true
            - --retry-interval-max=30m
            - --kube-api-qps=50
            - --kube-api-burst=100
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-attacher
          image: "{{ .Images.attacher }}"
          args:
            - --csi-address=/csi/csi.sock
            - --timeout=600s
            - --leader-election
            - --worker-threads=1000
            - --kube-api-qps=200
            - --kube-api-burst=400
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-snapshotter
          image: "{{ .Images.snapshotter }}"
          args:
            - --csi-address=/csi/csi.sock
            - --kube-api-qps=100
            - --kube-api-burst=200
            - --leader-election
            - --timeout=1200s
            - --extra-create-metadata=true
            - --retry-interval-max=30m
            - --worker-threads=250
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: csi-resizer
          image: "{{ .Images.resizer }}"
          args:
            - --csi-address=/csi/csi.sock
            - --leader-election
            - --handle-volume-inuse-error=false
            - --timeout=240s
            - --retry-interval-max=30m
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
        - name: liveness-probe
          image: "{{ .Images.liveness }}"
          args:
            - --csi-address=/csi/csi.sock
            - --probe-timeout=3s
            - --http-endpoint=localhost:29602
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
      volumes:
        - {name: socket, emptyDir: {}}
