---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: demo
kubernetesVersion: v1.34.4
controlPlaneEndpoint: 192.0.2.10:6443
networking:
  podSubnet: 10.244.0.0/16
  serviceSubnet: 10.96.0.0/12
  dnsDomain: cluster.local
apiServer:
  certSANs:
  - 192.0.2.10
  - demo.example.com
  - 192.0.2.11
  - 192.0.2.12
  - 192.0.2.13
  - localhost
  - 127.0.0.1
  extraArgs:
  - name: etcd-servers
    value: https://127.0.0.1:2379
  - name: kubelet-certificate-authority
    value: /etc/kubernetes/pki/ca.crt
  - name: profiling
    value: "false"
  - name: request-timeout
    value: 1m
  - name: service-node-port-range
    value: 30000-32767
  - name: shutdown-delay-duration
    value: 8s
  - name: shutdown-watch-termination-grace-period
    value: 10s
controllerManager:
  extraArgs:
  - name: profiling
    value: "false"
  - name: terminated-pod-gc-threshold
    value: "1000"
scheduler:
  extraArgs:
  - name: profiling
    value: "false"
etcd:
  local:
    extraArgs:
    - name: experimental-compact-hash-check-enabled
      value: "true"
    - name: experimental-corrupt-check-time
      value: 240m
    - name: initial-cluster-state
      value: existing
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
containerLogMaxSize: 100Mi
containerLogMaxFiles: 5
failCgroupV1: false
