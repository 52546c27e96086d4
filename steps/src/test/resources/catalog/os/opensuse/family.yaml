# A family that is not supported: it proves that a folder is all that a family takes.
systems:
  opensuse: [opensuse-leap, opensuse-tumbleweed]
method: packages
binDir: /usr/local/bin
packages:
  manager: zypper
  format: rpm
  holdsContainerd: true
  programs: {tar: tar}
  repositories:
    kubernetes:
      file: /etc/zypp/repos.d/kubeone-kubernetes.repo
      content: |
        [kubeone-kubernetes]
        baseurl=@REPOSITORY@/
        gpgkey=@REPOSITORY@/repodata/repomd.xml.key
    containerd:
      file: /etc/zypp/repos.d/kubeone-containerd.repo
      content: |
        [kubeone-containerd]
        baseurl=@REPOSITORY@/sles/@OS_MAJOR@/$basearch/stable
        gpgkey=@REPOSITORY@/sles/gpg
certificates:
  folder: /etc/pki/trust/anchors
  suffix: pem
  update: [update-ca-certificates]
unitsOff: [firewalld.service]
