apiVersion: v1
kind: ServiceAccount
metadata: {name: nutanix-csi-node, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: csi-nutanix-node}
rules:
  - {apiGroups: [""], resources: [secrets, namespaces], verbs: [get, list]}
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, update]}
  - {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, watch, update]}
  - {apiGroups: [storage.k8s.io], resources: [volumeattachments], verbs: [get, list, watch, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: csi-nutanix-node}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: csi-nutanix-node}
subjects:
  - {kind: ServiceAccount, name: nutanix-csi-node, namespace: kube-system}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: nutanix-csi-node, namespace: kube-system}
spec:
  selector: {matchLabels: {app: nutanix-csi-node}}
  template:
    metadata: {labels: {app: nutanix-csi-node}}
    spec:
      serviceAccountName: nutanix-csi-node
      priorityClassName: system-node-critical
      nodeSelector: {kubernetes.io/os: linux}
      tolerations:
        - {operator: Exists}
      hostNetwork: true
      containers:
        - name: nutanix-csi-node
          image: "{{ .Images.driver }}"
          args:
            - --endpoint=unix:///csi/csi.sock
            - --nodeid=$(NODE_ID)
            - --drivername=csi.nutanix.com
            - --max-volumes-per-node=64
            - --force-detach-existing-client-in-pe-mode=true
            - --enable-rw-multi-support=false
            - --use-mixed-mode=false
            - --enable-chroot=false
            - --metrics-port=9814
          env:
            - {name: NODE_ID, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: CSI_SECRET_DIR, value: /var/run/ntnx-secret-dir}
            - {name: CSI_INIT_CONFIGMAP_NAME, value: ntnx-init-configmap}
            - {name: CSI_INIT_CONFIGMAP_NAMESPACE, value: kube-system}
            - {name: NODE_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            - {name: CSI_JWT_TOKEN_FILE, value: ntnx-jwt-secret}
            - {name: CSI_JWT_TOKEN_DIR, value: /var/run/ntnx-token-dir}
            - {name: CSI_PE_SECRET_DIR, value: /var/run/ntnx-pe-secret-dir}
            - {name: CSI_PROJECT_DEPLOYMENT_INFO_CONFIGMAP_NAME, value: nutanix-csi-storage-project-deployment-info}
            - {name: RELEASE_NAMESPACE, value: kube-system}
            - {name: CSI_PLUGIN_TYPE, value: NODE_PLUGIN}
          ports:
            - {name: healthz, containerPort: 9808}
            - {name: metrics, containerPort: 9814}
          livenessProbe:
            httpGet: {path: /healthz, port: healthz}
            initialDelaySeconds: 60
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          resources: {requests: {cpu: 100m, memory: 200Mi}}
          securityContext: {privileged: true}
          volumeMounts:
            - {name: socket, mountPath: /csi}
            - {name: kubelet, mountPath: /var/lib/kubelet, mountPropagation: Bidirectional}
            - {name: dev, mountPath: /dev}
            - {name: prism, mountPath: /var/run/ntnx-secret-dir, readOnly: true}
            - {name: iscsi, mountPath: /etc/iscsi}
            - {name: dbus, mountPath: /var/run/dbus/system_bus_socket}
            - {name: root, mountPath: /host, mountPropagation: Bidirectional}
        - name: node-driver-registrar
          image: "{{ .Images.registrar }}"
          args:
            - --csi-address=/csi/csi.sock
            - --kubelet-registration-path=/var/lib/kubelet/plugins/csi.nutanix.com/csi.sock
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
            - {name: registration, mountPath: /registration}
        - name: liveness-probe
          image: "{{ .Images.liveness }}"
          args:
            - --csi-address=/csi/csi.sock
            - --http-endpoint=:9808
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
      volumes:
        - {name: socket, hostPath: {path: /var/lib/kubelet/plugins/csi.nutanix.com, type: DirectoryOrCreate}}
        - {name: registration, hostPath: {path: /var/lib/kubelet/plugins_registry, type: Directory}}
        - {name: kubelet, hostPath: {path: /var/lib/kubelet, type: Directory}}
        - {name: dev, hostPath: {path: /dev, type: Directory}}
        - {name: iscsi, hostPath: {path: /etc/iscsi, type: DirectoryOrCreate}}
        - {name: dbus, hostPath: {path: /var/run/dbus/system_bus_socket}}
        - {name: root, hostPath: {path: /, type: Directory}}
        - {name: prism, secret: {secretName: ntnx-pc-secret}}
