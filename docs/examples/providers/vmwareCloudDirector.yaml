# Three control planes on VMware Cloud Director, behind a load balancer, and a worker.
apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: example

versions:
  kubernetes: 1.36.3

cloudProvider:
  vmwareCloudDirector:
    storageProfile: standard

apiEndpoint:
  host: k8s.example.com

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
