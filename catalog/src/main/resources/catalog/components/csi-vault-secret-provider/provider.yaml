apiVersion: v1
kind: ServiceAccount
metadata: {name: vault-csi-provider, namespace: kube-system}
---
# Vault is asked in the name of the pod that mounts the secret.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: vault-csi-provider-clusterrole}
rules:
  - {apiGroups: [""], resources: [serviceaccounts/token], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: vault-csi-provider-clusterrolebinding}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: vault-csi-provider-clusterrole}
subjects:
  - {kind: ServiceAccount, name: vault-csi-provider, namespace: kube-system}
---
# The key with which it tells versions of a secret apart: it makes it once.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: vault-csi-provider-role, namespace: kube-system}
rules:
  - {apiGroups: [""], resources: [secrets], resourceNames: [vault-csi-provider-hmac-key], verbs: [get]}
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: vault-csi-provider-rolebinding, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: vault-csi-provider-role}
subjects:
  - {kind: ServiceAccount, name: vault-csi-provider, namespace: kube-system}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: vault-csi-provider, namespace: kube-system}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: vault-csi-provider, app.kubernetes.io/instance: vault}}
  updateStrategy: {type: RollingUpdate}
  template:
    metadata: {labels: {app.kubernetes.io/name: vault-csi-provider, app.kubernetes.io/instance: vault}}
    spec:
      serviceAccountName: vault-csi-provider
      nodeSelector: {kubernetes.io/os: linux}
      tolerations: [{operator: Exists}]
      containers:
        - name: vault-csi-provider
          image: "{{ .Images.vault }}"
          args:
            - --endpoint=/provider/vault.sock
            - --hmac-secret-name=vault-csi-provider-hmac-key
          {{- with .Params.VAULT_ADDR }}
          env:
            - {name: VAULT_ADDR, value: {{ . | quote }}}
          {{- end }}
          livenessProbe:
            httpGet: {path: /health/ready, port: 8080}
            initialDelaySeconds: 5
            periodSeconds: 5
            timeoutSeconds: 3
          readinessProbe:
            httpGet: {path: /health/ready, port: 8080}
            periodSeconds: 5
            timeoutSeconds: 3
          resources: {requests: {cpu: 10m, memory: 32Mi}}
          volumeMounts:
            - {name: providers, mountPath: /provider}
      volumes:
        - {name: providers, hostPath: {path: /etc/kubernetes/secrets-store-csi-providers, type: DirectoryOrCreate}}
