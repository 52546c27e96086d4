apiVersion: kubeone.io/v1alpha1
kind: KubeOneCluster
name: demo
versions: {kubernetes: 1.34.4}
cloudProvider: {name: openstack, cloudConfig: hunter2}
clusterNetwork: {cni: {provider: external}}
hosts:
  - {publicAddress: 203.0.113.11, sshPrivateKeyFile: id}
credentials: {OS_PASSWORD: hunter2}
workers:
  - name: pool
    replicas: 1
    providerSpec:
      cloudProviderSpec: {applicationCredentialSECRET: hunter2}
