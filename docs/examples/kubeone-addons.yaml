# All optional built-in addons. Keep only those that you need.
apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: production

versions:
  kubernetes: 1.36.3

cloudProvider:
  aws: {}
  external: true

apiEndpoint:
  host: k8s.example.com

controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
      privateAddress: 192.168.0.11
      hostname: cp-1
      sshUsername: ops
      sshPrivateKeyFile: ~/.ssh/id_ed25519

addons:
  addons:
    # Scales dynamicWorkers between the limits in their annotations.
    - name: cluster-autoscaler
    # Backs up etcd and the cluster CAs, encrypted with your password.
    - name: backups-restic
      params:
        s3Bucket: s3:https://s3.eu-central-1.amazonaws.com/backups-of-production
        awsDefaultRegion: eu-central-1
        resticPassword: env:RESTIC_PASSWORD
    - name: etcd-defrag
      params:
        SCHEDULE: 0 1 * * 0
    - name: unattended-upgrades
    # Included with the provider's storage driver; listed here to set its parameters.
    - name: default-storage-class
      params:
        DEFAULT_CLASS: "true"
    - name: csi-external-snapshotter
    - name: secrets-store-csi-driver
    - name: csi-vault-secret-provider
      params:
        VAULT_ADDR: https://vault.example.com:8200
