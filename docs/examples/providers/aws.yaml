# Three control planes on AWS, behind a load balancer, and a worker.
apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: example

versions:
  kubernetes: 1.36.3

cloudProvider:
  aws: {}

apiEndpoint:
  host: k8s.example.com

# Hosts have no hostname here: each node is named after its instance's private DNS name, by which AWS' cloud controller
# manager finds it. If the VPC has a custom DHCP domain, set hostname to the private DNS name or the instance ID.
controlPlane:
  hosts:
    - &access
      publicAddress: 203.0.113.11
      privateAddress: 192.168.0.11
      sshUsername: ops
      sshPrivateKeyFile: ~/.ssh/id_ed25519
    - <<: *access
      publicAddress: 203.0.113.12
      privateAddress: 192.168.0.12
    - <<: *access
      publicAddress: 203.0.113.13
      privateAddress: 192.168.0.13

staticWorkers:
  hosts:
    - <<: *access
      publicAddress: 203.0.113.21
      privateAddress: 192.168.0.21
