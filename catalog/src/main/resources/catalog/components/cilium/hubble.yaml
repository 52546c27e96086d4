{{- /* A pod makes the certificates, and again every four months: no key passes the worker, and none changes with a run. */}}
{{- define "certificates" }}
spec:
  template:
    metadata:
      labels: {k8s-app: hubble-generate-certs}
    spec:
      serviceAccountName: hubble-generate-certs
      restartPolicy: OnFailure
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}]
      securityContext: {seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: certgen
          image: "{{ . }}"
          command: [/usr/bin/cilium-certgen]
          args:
            - --ca-generate=true
            - --ca-reuse-secret
            - --ca-secret-namespace=kube-system
            - --ca-secret-name=cilium-ca
            - --ca-common-name=Cilium CA
            - --ca-enforce-validity-throughout-leaves-duration=true
          env:
            - name: CILIUM_CERTGEN_CONFIG
              value: |
                certs:
                  - name: hubble-server-certs
                    namespace: kube-system
                    commonName: "*.default.hubble-grpc.cilium.io"
                    hosts: ["*.default.hubble-grpc.cilium.io"]
                    usage: [signing, key encipherment, server auth, client auth]
                    validity: 8760h
                  - name: hubble-relay-client-certs
                    namespace: kube-system
                    commonName: "*.hubble-relay.cilium.io"
                    hosts: ["*.hubble-relay.cilium.io"]
                    usage: [signing, key encipherment, client auth]
                    validity: 8760h
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
{{- end }}
{{- $network := .Config.ClusterNetwork }}
{{- if $network.CNI.Cilium.EnableHubble }}
{{- $certificates := include "certificates" .Images.certificates }}
{{- range $account := list "hubble-generate-certs" "hubble-relay" "hubble-ui" }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ $account }}, namespace: kube-system}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: hubble-generate-certs, namespace: kube-system}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [cilium-ca, hubble-server-certs, hubble-relay-client-certs]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: hubble-generate-certs, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: hubble-generate-certs}
subjects: [{kind: ServiceAccount, name: hubble-generate-certs, namespace: kube-system}]
---
# What a job runs cannot change: another one has another name.
apiVersion: batch/v1
kind: Job
metadata: {name: hubble-generate-certs-{{ $certificates | sha256sum | trunc 10 }}, namespace: kube-system}
{{- $certificates }}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: hubble-generate-certs, namespace: kube-system}
spec:
  schedule: "0 0 1 */4 *"
  concurrencyPolicy: Forbid
  jobTemplate:
    {{- $certificates | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: hubble-ui}
rules:
  - {apiGroups: [""], resources: [componentstatuses, namespaces, nodes, pods, services], verbs: [get, list, watch]}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get, list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [get, list, watch]}
  - {apiGroups: [cilium.io], resources: ["*"], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: hubble-ui}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hubble-ui}
subjects: [{kind: ServiceAccount, name: hubble-ui, namespace: kube-system}]
---
# Each agent tells the others there are.
apiVersion: v1
kind: Service
metadata: {name: hubble-peer, namespace: kube-system}
spec:
  internalTrafficPolicy: Local
  selector: {k8s-app: cilium}
  ports: [{name: peer-service, port: 443, protocol: TCP, targetPort: 4244}]
---
apiVersion: v1
kind: Service
metadata: {name: hubble-relay, namespace: kube-system}
spec:
  selector: {k8s-app: hubble-relay}
  ports: [{port: 80, protocol: TCP, targetPort: grpc}]
---
apiVersion: v1
kind: Service
metadata: {name: hubble-ui, namespace: kube-system}
spec:
  selector: {k8s-app: hubble-ui}
  ports: [{name: http, port: 80, protocol: TCP, targetPort: http}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: hubble-relay-config, namespace: kube-system}
data:
  config.yaml: |
    cluster-name: default
    peer-service: "hubble-peer.kube-system.svc.{{ $network.ServiceDomainName }}.:443"
    listen-address: ":4245"
    disable-server-tls: true
    tls-hubble-client-cert-file: /var/lib/hubble-relay/tls/client.crt
    tls-hubble-client-key-file: /var/lib/hubble-relay/tls/client.key
    tls-hubble-server-ca-files: /var/lib/hubble-relay/tls/hubble-server-ca.crt
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: hubble-relay
  namespace: kube-system
  labels: {k8s-app: hubble-relay}
spec:
  replicas: 1
  selector:
    matchLabels: {k8s-app: hubble-relay}
  template:
    metadata:
      labels: {k8s-app: hubble-relay}
    spec:
      serviceAccountName: hubble-relay
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      securityContext: {fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      nodeSelector: {kubernetes.io/os: linux}
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}]
      containers:
        - name: hubble-relay
          image: "{{ .Images.relay }}"
          command: [hubble-relay]
          args: [serve]
          ports: [{name: grpc, containerPort: 4245, protocol: TCP}]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            runAsUser: 65532
            runAsGroup: 65532
            capabilities: {drop: [ALL]}
          startupProbe:
            grpc: {port: 4222}
            periodSeconds: 3
            failureThreshold: 24
          livenessProbe:
            grpc: {port: 4222}
            timeoutSeconds: 10
            failureThreshold: 12
          readinessProbe:
            grpc: {port: 4222}
            timeoutSeconds: 3
          volumeMounts:
            - {name: config, mountPath: /etc/hubble-relay, readOnly: true}
            - {name: tls, mountPath: /var/lib/hubble-relay/tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: config, configMap: {name: hubble-relay-config}}
        - name: tls
          projected:
            defaultMode: 256
            sources:
              - secret:
                  name: hubble-relay-client-certs
                  items:
                    - {key: tls.crt, path: client.crt}
                    - {key: tls.key, path: client.key}
                    - {key: ca.crt, path: hubble-server-ca.crt}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: hubble-ui-nginx, namespace: kube-system}
data:
  nginx.conf: |
    server {
        listen 8081;
        {{- if ne (toString .Params.HubbleIPv6) "false" }}
        listen [::]:8081;
        {{- end }}
        root /app;
        client_max_body_size 1G;
        proxy_set_header Host $host;
        proxy_set_header X-Real-IP $remote_addr;
        location / {
            try_files $uri $uri/ /index.html;
        }
        location /api {
            proxy_http_version 1.1;
            proxy_pass http://127.0.0.1:8090;
        }
        location /healthz {
            access_log off;
            add_header Content-Type text/plain;
            return 200 ok;
        }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: hubble-ui
  namespace: kube-system
  labels: {k8s-app: hubble-ui}
spec:
  replicas: 1
  selector:
    matchLabels: {k8s-app: hubble-ui}
  template:
    metadata:
      labels: {k8s-app: hubble-ui}
    spec:
      serviceAccountName: hubble-ui
      securityContext: {fsGroup: 1001, runAsUser: 1001, runAsGroup: 1001, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      nodeSelector: {kubernetes.io/os: linux}
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}]
      containers:
        - name: frontend
          image: "{{ .Images.interface }}"
          ports: [{name: http, containerPort: 8081, protocol: TCP}]
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          livenessProbe:
            httpGet: {port: http, path: /healthz}
          readinessProbe:
            httpGet: {port: http, path: /}
          volumeMounts:
            - {name: nginx, mountPath: /etc/nginx/conf.d/default.conf, subPath: nginx.conf}
            - {name: tmp, mountPath: /tmp}
        - name: backend
          image: "{{ .Images.interfaceBackend }}"
          env:
            - {name: EVENTS_SERVER_PORT, value: "8090"}
            - {name: FLOWS_API_ADDR, value: "hubble-relay:80"}
          ports: [{name: grpc, containerPort: 8090, protocol: TCP}]
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumes:
        - {name: nginx, configMap: {name: hubble-ui-nginx}}
        - {name: tmp, emptyDir: {sizeLimit: 256Mi}}
{{- end }}
