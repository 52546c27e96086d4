# Simulated nodes become Ready when a DaemonSet mounts the CNI directory.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: network, namespace: kube-system}
spec:
  selector: {matchLabels: {app: network}}
  template:
    metadata: {labels: {app: network}}
    spec:
      containers: [{name: network, image: registry.example.org/network:1}]
      volumes: [{name: cni, hostPath: {path: /etc/cni/net.d}}]
