# Debian and Ubuntu. What the fields mean: docs/contributing/adding-an-os.md.
systems:
  ubuntu: [ubuntu]
  debian: [debian]
tested: [debian 12, debian 13, ubuntu 22.04, ubuntu 24.04]
method: packages
binDir: /usr/local/bin
packages:
  manager: apt
  format: deb
  holdsContainerd: true
  programs: {cmp: diffutils, curl: curl, diff: diffutils, gpg: gnupg, gzip: gzip, iptables: iptables, openssl: openssl, tar: tar}
  repositories:
    kubernetes:
      file: /etc/apt/sources.list.d/kubeone-kubernetes.list
      content: |
        deb [signed-by=/etc/apt/keyrings/kubeone-kubernetes.gpg] @REPOSITORY@/ /
    containerd:
      file: /etc/apt/sources.list.d/kubeone-containerd.list
      content: |
        deb [arch=@ARCHITECTURE@ signed-by=/etc/apt/keyrings/kubeone-containerd.gpg] @REPOSITORY@/@OS_ID@ @OS_CODENAME@ stable
  proxy:
    file: /etc/apt/apt.conf.d/95kubeone-proxy
    content: |
      Acquire::http::Proxy "@HTTP_PROXY@";
      Acquire::https::Proxy "@HTTPS_PROXY@";
certificates:
  folder: /usr/local/share/ca-certificates
  suffix: crt
  update: [update-ca-certificates, --fresh]
unitsOff: []
kubeOne:
  kubernetesSource: [/etc/apt/sources.list.d/kubernetes.list, /etc/apt/keyrings/kubernetes-apt-keyring.gpg]
  containerdSource: [/etc/apt/sources.list.d/docker.list, /etc/apt/keyrings/docker.gpg]
  files: [/etc/apt/apt.conf.d/proxy.conf]
  nftables: []
