# Flatcar: no package manager, and containerd comes with the system. What the fields mean: docs/contributing/adding-an-os.md.
systems:
  flatcar: [flatcar]
method: binaries
binDir: /opt/bin
certificates:
  folder: /etc/ssl/certs
  suffix: pem
  update: [update-ca-certificates]
unitsOff: []
kubeOne:
  kubernetesSource: []
  containerdSource: []
  files: []
  nftables: [flatcar]
