replicas: 2

image:
  # Required: where you pushed the worker's image.
  repository: ""
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

temporal:
  # Required: HOST:PORT of the frontend. For TLS or an API key, set the TEMPORAL_* variables in env.
  address: ""
  namespace: default

# Required: the Secret with the files from `kubeone-worker --generate-key DIRECTORY`.
workerKeySecret: ""
# Required: the Secret with the SSH keys. It is mounted at /ssh.
sshSecret: ""
# Required: one entry for each user, as printed by `kubeone-client key`.
allowedSigners: []
# Host keys in known_hosts format, unless the manifests pin them.
knownHosts: ""

# Where all replicas store backups. Set either bucket or existingClaim.
snapshots:
  # s3://BUCKET/PREFIX. Set the credentials and other KUBEONE_SNAPSHOTS_* variables in env or envFrom.
  bucket: ""
  # A PersistentVolumeClaim that every replica can mount for writing.
  existingClaim: ""

# An existing ServiceAccount, for example one that is bound to a cloud role for the bucket. Defaults to the namespace's.
serviceAccountName: ""

# Added to the container and the pod as they are.
env: []
envFrom: []
volumes: []
volumeMounts: []
podAnnotations: {}
nodeSelector: {}
tolerations: []

resources:
  requests: {cpu: 100m, memory: 512Mi}
  limits: {memory: 2Gi}

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  # Otherwise every pod start would make the snapshots group-readable.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
