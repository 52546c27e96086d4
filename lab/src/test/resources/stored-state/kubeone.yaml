apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: prod
versions:
  kubernetes: 1.33.13
cloudProvider: {none: {}}
# No built-in components, because later releases change them.
features: {metricsServer: {enable: false}, nodeLocalDNS: {deploy: false}}
clusterNetwork: {cni: {external: {}}}
addons: {enable: true, path: addons}
containerRuntime:
  containerd:
    registries:
      # The client seals the password, so the stored run needs the stored worker key.
      registry.example.org: {auth: {username: puller, password: not-a-real-password}}
controlPlane:
  hosts:
    - {publicAddress: 192.0.2.11, hostname: cp-1, sshUsername: op, sshPrivateKeyFile: /key}
staticWorkers:
  hosts:
    - {publicAddress: 192.0.2.12, hostname: w-1, sshUsername: op, sshPrivateKeyFile: /key}
