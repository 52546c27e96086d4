# Three control planes behind a load balancer, and one worker.
apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: production

versions:
  kubernetes: 1.36.3

cloudProvider:
  none: {}

# The load balancer forwards TCP connections on port 6443 to all control planes.
apiEndpoint:
  host: k8s.example.com
  port: 6443
  alternativeNames: [api.internal.example.com]

clusterNetwork:
  podSubnet: 10.244.0.0/16
  serviceSubnet: 10.96.0.0/12
  cni:
    canal: {}

# The SSH settings are defined once and merged into the other hosts with a YAML anchor.
controlPlane:
  hosts:
    - &access
      publicAddress: 203.0.113.11
      privateAddress: 192.168.0.11
      hostname: cp-1
      sshUsername: ops
      sshPrivateKeyFile: ~/.ssh/id_ed25519
    - <<: *access
      publicAddress: 203.0.113.12
      privateAddress: 192.168.0.12
      hostname: cp-2
    - <<: *access
      publicAddress: 203.0.113.13
      privateAddress: 192.168.0.13
      hostname: cp-3

staticWorkers:
  hosts:
    - <<: *access
      publicAddress: 203.0.113.21
      privateAddress: 192.168.0.21
      hostname: worker-1
      labels:
        example.com/rack: r1
      kubelet:
        maxPods: 200
        systemReserved:
          cpu: 200m
          memory: 300Mi
