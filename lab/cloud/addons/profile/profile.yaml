# What a server of an emulated cloud starts with: operating-system-manager fills it in, cloud-init writes the files and runs
# the script. Its own profile for Ubuntu installs from archives that the lab does not have.
apiVersion: operatingsystemmanager.k8c.io/v1alpha1
kind: OperatingSystemProfile
metadata:
  name: osp-lab
  namespace: kube-system
spec:
  osName: ubuntu
  osVersion: "24.04"
  version: v1.1.0
  provisioningUtility: cloud-init
  supportedCloudProviders: [{name: aws}, {name: hetzner}]
  provisioningConfig:
    supportedContainerRuntimes: [{name: containerd, files: []}]
  bootstrapConfig:
    modules:
      runcmd: [/opt/lab/become-a-node]
    files:
      - path: /etc/kubernetes/pki/ca.crt
        content: {inline: {encoding: b64, data: "{{ .KubernetesCACert }}"}}
      - path: /etc/kubernetes/bootstrap-kubelet.conf
        permissions: 600
        content: {inline: {encoding: b64, data: "{{ .BootstrapKubeconfig }}"}}
      - path: /etc/containerd/config.toml
        content: {inline: {encoding: b64, data: "{{ .ContainerRuntimeConfig }}"}}
      - path: /etc/kubernetes/kubelet.yaml
        content:
          inline:
            encoding: b64
            data: |
              apiVersion: kubelet.config.k8s.io/v1beta1
              kind: KubeletConfiguration
              authentication:
                anonymous: {enabled: false}
                webhook: {enabled: true}
                x509: {clientCAFile: /etc/kubernetes/pki/ca.crt}
              authorization: {mode: Webhook}
              cgroupDriver: systemd
              clusterDomain: cluster.local
              clusterDNS: [{{ range .ClusterDNSIPs }}"{{ . }}"{{ end }}]
              rotateCertificates: true
              failCgroupV1: false
              evictionHard: {memory.available: 100Mi, nodefs.available: 1Gi, imagefs.available: 1Gi}
              imageGCHighThresholdPercent: 100
              serverTLSBootstrap: true
      - path: /etc/systemd/system/kubelet.service.d/20-lab.conf
        content:
          inline:
            encoding: b64
            data: |
              [Service]
              EnvironmentFile=/etc/kubernetes/node-name
              ExecStart=
              ExecStart=/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \
                --kubeconfig=/var/lib/kubelet/kubeconfig --config=/etc/kubernetes/kubelet.yaml --hostname-override=${NODE_NAME} \
                --container-runtime-endpoint=unix:///run/containerd/containerd.sock{{ if .ExternalCloudProvider }} --cloud-provider=external{{ end }}
      - path: /opt/lab/become-a-node
        permissions: 755
        content:
          inline:
            encoding: b64
            data: |
              #!/usr/bin/env bash
              # Purpose: install what a node needs, and start it.
              set -euo pipefail
              exec >>/var/log/become-a-node.log 2>&1
              export DEBIAN_FRONTEND=noninteractive
              echo "NODE_NAME=$(hostname -f)" >/etc/kubernetes/node-name
              version={{ .KubeVersion }}
              kubernetes=https://pkgs.k8s.io/core:/stable:/${version%.*}/deb/
              docker=https://download.docker.com/linux/debian
              install -d /etc/apt/keyrings
              curl -fsSL "${kubernetes}Release.key" | gpg --batch --yes --dearmor -o /etc/apt/keyrings/kubernetes.gpg
              curl -fsSL "$docker/gpg" | gpg --batch --yes --dearmor -o /etc/apt/keyrings/docker.gpg
              echo "deb [signed-by=/etc/apt/keyrings/kubernetes.gpg] $kubernetes /" >/etc/apt/sources.list.d/kubernetes.list
              echo "deb [signed-by=/etc/apt/keyrings/docker.gpg] $docker bookworm stable" >/etc/apt/sources.list.d/docker.list
              apt-get update -qq
              apt-get install -y -qq -o Dpkg::Options::=--force-confold containerd.io "kubelet=${version#v}-*"
              printf 'overlay\nbr_netfilter\n' >/etc/modules-load.d/node.conf
              modprobe -a overlay br_netfilter
              printf 'net.ipv4.ip_forward=1\nnet.bridge.bridge-nf-call-iptables=1\nfs.inotify.max_user_instances=8192\n' >/etc/sysctl.d/99-node.conf
              sysctl -q --system
              systemctl daemon-reload
              systemctl restart containerd
              systemctl enable --now kubelet
              systemctl restart kubelet
