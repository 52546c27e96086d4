# An air-gapped cluster. Packages, binaries and images are downloaded from mirrors.
# For a site without mirrors, see "Install without internet access" in the documentation.
apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: airgap

versions:
  kubernetes: 1.36.3

cloudProvider:
  none: {}

clusterNetwork:
  cni:
    canal: {}

# Mirrors must have the same layout as the public repositories.
packageSources:
  kubernetes:
    method: packages
    repositoryURL: https://mirror.example.com/kubernetes
    binariesURL: https://mirror.example.com/kubernetes-release
  containerd:
    repositoryURL: https://mirror.example.com/docker
    version: "2.3"
  cniPlugins:
    baseURL: https://mirror.example.com/cni-plugins

# The registry for all images, for example registry.example.com:5000/kube-apiserver:v1.36.3.
registryConfiguration:
  overwriteRegistry: registry.example.com:5000

# Images that reference other registries are also pulled through the mirror.
containerRuntime:
  containerd:
    registries:
      "registry.example.com:5000":
        auth:
          username: env:REGISTRY_USER
          password: env:REGISTRY_PASSWORD
      "*":
        mirrors: [https://registry.example.com:5000]

controlPlane:
  hosts:
    - publicAddress: 192.168.0.11
      hostname: cp-1
      sshUsername: ops
      sshPrivateKeyFile: ./keys/id_ed25519
      sshPrivateKeyPassphrase: env:SSH_KEY_PASSPHRASE
      bastion: bastion.example.com
    - publicAddress: 192.168.0.12
      hostname: cp-2
      sshUsername: ops
      sshPrivateKeyFile: ./keys/id_ed25519
      sshPrivateKeyPassphrase: env:SSH_KEY_PASSPHRASE
      bastion: bastion.example.com
    - publicAddress: 192.168.0.13
      hostname: cp-3
      sshUsername: ops
      sshPrivateKeyFile: ./keys/id_ed25519
      sshPrivateKeyPassphrase: env:SSH_KEY_PASSPHRASE
      bastion: bastion.example.com
