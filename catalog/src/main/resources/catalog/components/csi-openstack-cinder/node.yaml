apiVersion: v1
kind: ServiceAccount
metadata: {name: csi-cinder-node-sa, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: csi-openstack-cinder-node}
rules:
  - {apiGroups: [""], resources: [events], verbs: [get, list, watch, create, update, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: csi-openstack-cinder-node}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: csi-openstack-cinder-node}
subjects:
  - {kind: ServiceAccount, name: csi-cinder-node-sa, namespace: kube-system}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: openstack-cinder-csi-nodeplugin, namespace: kube-system}
spec:
  selector: {matchLabels: {app: openstack-cinder-csi, component: nodeplugin, release: cinder-csi}}
  template:
    metadata: {labels: {app: openstack-cinder-csi, component: nodeplugin, release: cinder-csi}}
    spec:
      serviceAccountName: csi-cinder-node-sa
      priorityClassName: system-node-critical
      nodeSelector: {kubernetes.io/os: linux}
      tolerations:
        - {operator: Exists}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      containers:
        - name: cinder-csi-plugin
          image: "{{ .Images.driver }}"
          args:
            - /bin/cinder-csi-plugin
            - --v=1
            - --endpoint=unix://csi/csi.sock
            - --cloud-config=/etc/config/cloud-config
            - --provide-controller-service=false
          ports:
            - {name: healthz, containerPort: 9808}
          livenessProbe:
            httpGet: {path: /healthz, port: healthz}
            initialDelaySeconds: 10
            periodSeconds: 60
            timeoutSeconds: 10
            failureThreshold: 5
          securityContext: {privileged: true}
          volumeMounts:
            - {name: socket, mountPath: /csi}
            - {name: kubelet, mountPath: /var/lib/kubelet, mountPropagation: Bidirectional}
            - {name: dev, mountPath: /dev, mountPropagation: HostToContainer}
            - {name: cloud-config, mountPath: /etc/config, readOnly: true}
          resources: {requests: {cpu: 10m, memory: 40Mi}}
        - name: node-driver-registrar
          image: "{{ .Images.registrar }}"
          args:
            - --csi-address=/csi/csi.sock
            - --kubelet-registration-path=/var/lib/kubelet/plugins/cinder.csi.openstack.org/csi.sock
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          securityContext: {readOnlyRootFilesystem: true, seccompProfile: {type: RuntimeDefault}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
            - {name: registration, mountPath: /registration}
        - name: liveness-probe
          image: "{{ .Images.liveness }}"
          args:
            - --csi-address=/csi/csi.sock
          resources: {requests: {cpu: 10m, memory: 20Mi}}
          securityContext: {readOnlyRootFilesystem: true, seccompProfile: {type: RuntimeDefault}}
          volumeMounts:
            - {name: socket, mountPath: /csi}
      volumes:
        - {name: socket, hostPath: {path: /var/lib/kubelet/plugins/cinder.csi.openstack.org, type: DirectoryOrCreate}}
        - {name: registration, hostPath: {path: /var/lib/kubelet/plugins_registry, type: Directory}}
        - {name: kubelet, hostPath: {path: /var/lib/kubelet, type: Directory}}
        - {name: dev, hostPath: {path: /dev, type: Directory}}
        - {name: cloud-config, secret: {secretName: cloud-config}}
