---
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens:
- ttl: 1m0s
localAPIEndpoint:
  advertiseAddress: 192.0.2.11
  bindPort: 6443
nodeRegistration:
  name: cp-1
  criSocket: unix:///run/containerd/containerd.sock
  imagePullPolicy: IfNotPresent
  taints:
  - key: node-role.kubernetes.io/control-plane
    effect: NoSchedule
  kubeletExtraArgs:
  - name: config-dir
    value: /etc/kubernetes/kubelet.conf.d
  - name: node-ip
    value: "192.0.2.11,2001:db8::11"
skipPhases:
- show-join-command
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: demo
kubernetesVersion: v1.34.4
controlPlaneEndpoint: 192.0.2.11:6443
certificateValidityPeriod: 4380h
caCertificateValidityPeriod: 43800h
networking:
  podSubnet: "10.244.0.0/16,fd01::/48"
  serviceSubnet: "10.96.0.0/12,fd02::/120"
  dnsDomain: cluster.local
apiServer:
  certSANs:
  - 192.0.2.11
  - localhost
  - 127.0.0.1
  extraArgs:
  - name: audit-log-maxage
    value: "7"
  - name: audit-log-maxbackup
    value: "3"
  - name: audit-log-maxsize
    value: "100"
  - name: audit-log-path
    value: /var/log/audit/kube.log
  - name: audit-policy-file
    value: /etc/kubernetes/kubeone/audit-policy.yaml
  - name: enable-admission-plugins
    value: "NodeRestriction,AlwaysPullImages"
  - name: etcd-servers
    value: https://127.0.0.1:2379
  - name: feature-gates
    value: "ContextualLogging=true,Other=false"
  - name: kubelet-certificate-authority
    value: /etc/kubernetes/pki/ca.crt
  - name: oidc-ca-file
    value: /etc/kubernetes/pki/oidc-ca.crt
  - name: oidc-client-id
    value: kubernetes
  - name: oidc-groups-claim
    value: groups
  - name: oidc-issuer-url
    value: https://login.example.com
  - name: oidc-required-claim
    value: department=ops
  - name: oidc-signing-algs
    value: RS256
  - name: oidc-username-claim
    value: sub
  - name: oidc-username-prefix
    value: "oidc:"
  - name: profiling
    value: "false"
  - name: request-timeout
    value: 2m
  - name: service-node-port-range
    value: 30000-32767
  - name: shutdown-delay-duration
    value: 8s
  - name: shutdown-watch-termination-grace-period
    value: 10s
  - name: tls-cipher-suites
    value: "TLS_AES_128_GCM_SHA256,TLS_AES_256_GCM_SHA384"
  extraVolumes:
  - name: audit-policy
    hostPath: /etc/kubernetes/kubeone/audit-policy.yaml
    mountPath: /etc/kubernetes/kubeone/audit-policy.yaml
    readOnly: true
    pathType: File
  - name: audit-log
    hostPath: /var/log/audit
    mountPath: /var/log/audit
    readOnly: false
    pathType: DirectoryOrCreate
  - name: oidc-ca
    hostPath: /etc/kubernetes/pki/oidc-ca.crt
    mountPath: /etc/kubernetes/pki/oidc-ca.crt
    readOnly: true
    pathType: File
controllerManager:
  extraArgs:
  - name: node-cidr-mask-size-ipv4
    value: "25"
  - name: node-cidr-mask-size-ipv6
    value: "64"
  - name: profiling
    value: "false"
  - name: terminated-pod-gc-threshold
    value: "1000"
  - name: v
    value: "4"
scheduler:
  extraArgs:
  - name: profiling
    value: "false"
  - name: v
    value: "3"
etcd:
  local:
    extraArgs:
    - name: auto-compaction-mode
      value: periodic
    - name: auto-compaction-retention
      value: 8h
    - name: cipher-suites
      value: TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
    - name: experimental-compact-hash-check-enabled
      value: "true"
    - name: experimental-corrupt-check-time
      value: 240m
    - name: initial-cluster-state
      value: existing
    - name: quota-backend-bytes
      value: "8589934592"
dns:
  imageRepository: registry.example.com/coredns
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: systemd
readOnlyPort: 0
rotateCertificates: true
serverTLSBootstrap: true
authentication:
  anonymous:
    enabled: false
containerLogMaxSize: 50Mi
containerLogMaxFiles: 3
tlsCipherSuites:
- TLS_CHACHA20_POLY1305_SHA256
systemReserved:
  cpu: 200m
kubeReserved:
  memory: 300Mi
evictionHard:
  memory.available: 100Mi
maxPods: 200
imageGCHighThresholdPercent: 90
imageGCLowThresholdPercent: 70
imageMinimumGCAge: 5m
imageMaximumGCAge: 168h
podPidsLimit: 4096
failCgroupV1: false
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clusterCIDR: "10.244.0.0/16,fd01::/48"
mode: iptables
