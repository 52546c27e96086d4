# Licensed to nobody.
apiVersion: "kubeone.io/v1alpha1"
kind: KubeOneCluster
name: books

# masters
hosts:
# one
- publicAddress: 203.0.113.1
  privateAddress: 10.0.0.1
  bastion: 203.0.113.9
  # workloads run here
  untaint: true   # on purpose
- untaint: false  # like the others
  # two
  publicAddress: 203.0.113.2
- untaint: false
  publicAddress: 203.0.113.3
  hostname: |
    three

staticWorkers:
    - publicAddress: 203.0.113.21
      untaint: false  # a worker
    - {publicAddress: 203.0.113.22, untaint: true, sshPort: 2022}

apiEndpoint: {host: api.books.example, port: 6443}

cloudProvider:
  # see the wiki
  name: vsphere # version 6.7
  external: false
  cloudConfig: |
    [Global]

      indented = 1
versions:
  kubernetes: 1.18.2

clusterNetwork:
  podSubnet: 10.244.0.0/16
  cni:
    # the plugin
    provider: weave-net
    # secret made by itself
    encrypted: true

workers:
# pool
- name: a
  replicas: 1
  providerSpec:
    cloudProviderSpec: {cpus: 2}
    operatingSystem: ubuntu

machineController:
  deploy: true
  # the same one
  provider: vsphere

credentials:
  VSPHERE_USERNAME: someone
  VSPHERE_PASSWORD: hunter2
