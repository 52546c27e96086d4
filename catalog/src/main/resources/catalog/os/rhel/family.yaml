# Red Hat Enterprise Linux and what is built from its sources. What the fields mean: docs/contributing/adding-an-os.md.
systems:
  centos: [centos]
  rhel: [rhel, almalinux]
  rockylinux: [rocky, rockylinux]
method: packages
binDir: /usr/local/bin
packages:
  manager: dnf
  format: rpm
  holdsContainerd: false
  programs: {cmp: diffutils, cpio: cpio, curl: curl, diff: diffutils, gpg: gnupg2, gzip: gzip, iptables: iptables, openssl: openssl, tar: tar}
  plugins: [python3-dnf-plugin-versionlock]
  repositories:
    kubernetes:
      file: /etc/yum.repos.d/kubeone-kubernetes.repo
      content: |
        [kubeone-kubernetes]
        name=kubernetes, configured by kubeone
        baseurl=@REPOSITORY@/
        enabled=1
        gpgcheck=1
        gpgkey=@REPOSITORY@/repodata/repomd.xml.key
    containerd:
      file: /etc/yum.repos.d/kubeone-containerd.repo
      content: |
        [kubeone-containerd]
        name=containerd, configured by kubeone
        baseurl=@REPOSITORY@/rhel/@OS_MAJOR@/$basearch/stable
        enabled=1
        gpgcheck=1
        gpgkey=@REPOSITORY@/rhel/gpg
certificates:
  folder: /etc/pki/ca-trust/source/anchors
  suffix: pem
  update: [update-ca-trust, extract]
unitsOff: [nm-cloud-setup.timer, nm-cloud-setup.service]
kubeOne:
  kubernetesSource: [/etc/yum.repos.d/kubernetes.repo]
  containerdSource: [/etc/yum.repos.d/docker-ce.repo]
  files: []
  nftables: [rhel]
