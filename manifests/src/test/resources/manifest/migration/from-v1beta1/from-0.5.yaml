# The shop's cluster, made with KubeOne 0.5.
name: shop   # also in Terraform

versions:
  kubernetes: 1.13.5

# three masters
hosts:
  # the first one
  - public_address: '198.51.100.11'
    private_address: 10.20.0.11
    ssh_port: 2201
    ssh_username: core
    ssh_private_key_file: ~/.ssh/shop
    ssh_agent_socket: "env:SHOP_AGENT"
  - public_address: 198.51.100.12   # rack 2
    private_address: 10.20.0.12

apiserver:
  # the load balancer
  address: lb.shop.example:8443 # not 6443

provider:
  name: openstack
  external: true
  cloud_config: |
    [Global]
    username = nobody

network:
  pod_subnet: 10.60.0.0/16
  service_subnet: 10.61.0.0/16
  node_port_range: 31000-31999

proxy:
  http_proxy: http://proxy.shop.example:3128
  https_proxy: http://proxy.shop.example:3128
  no_proxy: .shop.example

workers:
- name: pool-a
  replicas: 2
  config:
    # sizes
    labels:
      tier: front
    cloudProviderSpec:
      flavor: m1.large
    operatingSystem: ubuntu

machine_controller:
  deploy: true
  provider: openstack
  # moved later
  credentials:
    OS_USERNAME: user
    OS_PASSWORD: pass

features:
  pod_security_policy:
    enable: true
  dynamic_audit_log:
    enable: false
  metrics_server:
    enable: false
  openid_connect:
    enable: true
    config:
      issuer_url: https://issuer.shop.example
      client_id: kube
      username_claim: email
      username_prefix: "u:"
      groups_claim: roles
      groups_prefix: "g:"
      signing_algs: RS512
      required_claim: org=shop
      ca_file: /etc/ssl/issuer.pem

backup:
  provider: aws
