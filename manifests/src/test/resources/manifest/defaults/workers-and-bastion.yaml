apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions: {kubernetes: 1.34.4}
cloudProvider: {none: {}}
clusterNetwork: {cni: {external: {}}}
controlPlane: {hosts: [{privateAddress: 192.0.2.1, sshUsername: op, bastion: 203.0.113.1}]}
staticWorkers: {hosts: [{publicAddress: 203.0.113.21}]}
containerRuntime: {containerd: {registries: {docker.io: {mirrors: [mirror.example.com]}}}}
