name: oldest
versions:
  kubernetes: 1.34.4
provider:
  name: none
network:
  pod_subnet: 10.244.0.0/33
  cni:
    provider: external
hosts:
- public_address: 192.0.2.1
  ssh_port: 70000
