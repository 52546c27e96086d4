apiVersion: v1
kind: ServiceAccount
metadata: {name: csi-azuredisk-node-sa, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: csi-azuredisk-node}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [get]}
  - {apiGroups: [""], resources: [nodes], verbs: [get, patch]}
  - {apiGroups: [storage.k8s.io], resources: [csinodes], verbs: [get]}
  - {apiGroups: [storage.k8s.io], resources: [volumeattachments], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: csi-azuredisk-node}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: csi-azuredisk-node}
subjects:
  - {kind: ServiceAccount, name: csi-azuredisk-node-sa, namespace: kube-system}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: csi-azuredisk-node, namespace: kube-system}
spec:
  selector: {matchLabels: {app: csi-azuredisk-node}}
  template:
    metadata: {labels: {app: csi-azuredisk-node}}
    spec:
      serviceAccountName: csi-azuredisk-node-sa
      priorityClassName: system-node-critical
      nodeSelector: {kubernetes.io/os: linux}
      tolerations:
        - {operator: Exists}
      dnsPolicy: Default
      hostNetwork: true
      securityContext: {seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: azuredisk
          image: "{{ .Images.driver }}"
          args:
            - --v=5
            - --endpoint=unix:///csi/csi.sock
            - --nodeid=$(KUBE_NODE_NAME)
            - --drivername=disk.csi.azure.com
            - --metrics-address=0.0.0.0:29605
            - --enable-perf-optimization=true
            - --cloud-config-secret-name=cloud-config
            - --cloud-config-secret-namespace=kube-system
            - --allow-empty-cloud-config=false
            - --remove-not-ready-taint=true
          env:
            - {name: KUBE_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
          livenessProbe:
            httpGet: {host: localhost, path: /healthz, port: 29603}
            initialDelaySeconds: 30
            periodSeconds: 30
            timeoutSeconds: 30
            failureThreshold: 5
          securityContext: {privileged: true}
          lifecycle: {preStop: {exec: {command: [/azurediskplugin, --pre-stop-hook=true]}}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
            - {name: pods, mountPath: /var/lib/kubelet/pods, mountPropagation: Bidirectional}
            - {name: plugins, mountPath: /var/lib/kubelet/plugins, mountPropagation: Bidirectional}
            - {name: dev, mountPath: /dev}
            - {name: scsi, mountPath: /sys/bus/scsi/devices}
            - {name: sys-class, mountPath: /sys/class}
          resources: {requests: {cpu: 10m, memory: 40Mi}}
        - name: node-driver-registrar
          image: "{{ .Images.registrar }}"
          args:
            - --csi-address=/csi/csi.sock
            - --kubelet-registration-path=/var/lib/kubelet/plugins/disk.csi.azure.com/csi.sock
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
            - {name: registration, mountPath: /registration}
        - name: liveness-probe
          image: "{{ .Images.liveness }}"
          args:
            - --csi-address=/csi/csi.sock
            - --probe-timeout=10s
            - --http-endpoint=localhost:29603
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
      volumes:
        - {name: socket, hostPath: {path: /var/lib/kubelet/plugins/disk.csi.azure.com, type: DirectoryOrCreate}}
        - {name: registration, hostPath: {path: /var/lib/kubelet/plugins_registry, type: Directory}}
        - {name: pods, hostPath: {path: /var/lib/kubelet/pods, type: DirectoryOrCreate}}
        - {name: plugins, hostPath: {path: /var/lib/kubelet/plugins, type: DirectoryOrCreate}}
        - {name: dev, hostPath: {path: /dev, type: Directory}}
        - {name: scsi, hostPath: {path: /sys/bus/scsi/devices, type: Directory}}
        - {name: sys-class, hostPath: {path: /sys/class, type: Directory}}
