# What the change of a field means for a cluster that runs. The longest path wins; one with a change (ADDED, REMOVED,
# PATCH, NEXT_MINOR, FAR_AHEAD, BACK, OTHER) wins over one without. Effects are those of Effect.java.

- {path: name, effect: IMPOSSIBLE, text: "The name is in the names of everything; another name is another cluster. Install it beside the old one and move the workloads."}

- {path: versions, effect: UPGRADE, text: "Another version of Kubernetes."}
- {path: versions.kubernetes, change: PATCH, effect: UPGRADE, text: "A patch release: control planes one by one, then kubelets, node by node with drain."}
- {path: versions.kubernetes, change: NEXT_MINOR, effect: UPGRADE, text: "The next minor release: control planes one by one, then kubelets, node by node with drain, then addons. Look for removed APIs first."}
- {path: versions.kubernetes, change: FAR_AHEAD, effect: UPGRADE, text: "Several minor releases in one run: control planes go through each of them, kubelets move as seldom as Kubernetes allows. Look for removed APIs first."}
- {path: versions.kubernetes, change: BACK, effect: IMPOSSIBLE, text: "There is no way back to an older version; etcd's data may be of the newer one already. Restore a snapshot into a new cluster."}

- {path: apiVersion, effect: CLIENT, text: "The version of the manifest's format; what the fields say decides."}
- {path: kind, effect: CLIENT, text: "Only says what the document is."}

- {path: "controlPlane.hosts[]", change: ADDED, effect: JOIN, text: "A control plane joins, and etcd has one member more."}
- {path: "controlPlane.hosts[]", change: REMOVED, effect: LEAVE, text: "A control plane must leave: drained, its etcd member removed, then reset. Take one at a time: etcd needs a majority."}
- {path: "controlPlane.hosts[]", effect: CLIENT, text: "How the host is described."}
- {path: "controlPlane.hosts[].publicAddress", effect: CLIENT, text: "Only the way to the host over SSH, if the host is the same one."}
- {path: "controlPlane.hosts[].privateAddress", effect: IMPOSSIBLE, text: "etcd, certificates and manifests of the host hold its address. Remove the host and let it join again."}
- {path: "controlPlane.hosts[].ipv6Addresses", effect: IMPOSSIBLE, text: "The node's addresses are set when it joins. Remove the host and let it join again."}
- {path: "controlPlane.hosts[].hostname", effect: IMPOSSIBLE, text: "A node cannot be renamed. Remove the host and let it join again under the new name."}
- {path: "controlPlane.hosts[].isLeader", effect: CLIENT, text: "Matters only when a cluster is installed."}
- {path: "controlPlane.hosts[].taints", effect: NODE, text: "Taints of the node; NoExecute moves pods away."}
- {path: "controlPlane.hosts[].labels", effect: NODE, text: "Labels of the node; pods that run stay."}
- {path: "controlPlane.hosts[].annotations", effect: NODE, text: "Annotations of the node."}
- {path: "controlPlane.hosts[].kubelet", effect: NODE, text: "The kubelet of the host is restarted with the new settings; pods go on."}
- {path: "controlPlane.hosts[].operatingSystem", effect: IMPOSSIBLE, text: "A host cannot be given another operating system. Remove it, reinstall it and let it join again."}
- {path: "controlPlane.nodeSets", effect: MACHINES, text: "Machines of the control plane are made or removed at the provider."}

- {path: "staticWorkers.hosts[]", change: ADDED, effect: JOIN, text: "A worker joins."}
- {path: "staticWorkers.hosts[]", change: REMOVED, effect: LEAVE, text: "A worker must leave: drained, removed from the cluster, then reset."}
- {path: "staticWorkers.hosts[]", effect: CLIENT, text: "How the host is described."}
- {path: "staticWorkers.hosts[].publicAddress", effect: CLIENT, text: "Only the way to the host over SSH, if the host is the same one."}
- {path: "staticWorkers.hosts[].privateAddress", effect: IMPOSSIBLE, text: "The node's address is set when it joins. Remove the host and let it join again."}
- {path: "staticWorkers.hosts[].ipv6Addresses", effect: IMPOSSIBLE, text: "The node's addresses are set when it joins. Remove the host and let it join again."}
- {path: "staticWorkers.hosts[].hostname", effect: IMPOSSIBLE, text: "A node cannot be renamed. Remove the host and let it join again under the new name."}
- {path: "staticWorkers.hosts[].isLeader", effect: CLIENT, text: "Means nothing for a worker."}
- {path: "staticWorkers.hosts[].taints", effect: NODE, text: "Taints of the node; NoExecute moves pods away."}
- {path: "staticWorkers.hosts[].labels", effect: NODE, text: "Labels of the node; pods that run stay."}
- {path: "staticWorkers.hosts[].annotations", effect: NODE, text: "Annotations of the node."}
- {path: "staticWorkers.hosts[].kubelet", effect: NODE, text: "The kubelet of the host is restarted with the new settings; pods go on."}
- {path: "staticWorkers.hosts[].operatingSystem", effect: IMPOSSIBLE, text: "A host cannot be given another operating system. Remove it, reinstall it and let it join again."}

- {path: apiEndpoint.host, effect: IMPOSSIBLE, text: "Every kubelet, kubeconfig and certificate holds this address. Keep the old name and let it point elsewhere, or reinstall."}
- {path: apiEndpoint.port, effect: IMPOSSIBLE, text: "Every kubelet and kubeconfig holds this port. Reinstall."}
- {path: apiEndpoint.alternativeNames, effect: RESTART, text: "The API server's certificate is reissued on each control plane."}

- {path: cloudProvider, effect: IMPOSSIBLE, text: "A cluster cannot move to another provider. Install a new one and move the workloads."}
- {path: cloudProvider.external, effect: RESTART, text: "Where cloud resources are managed; the control plane and every kubelet are reconfigured."}
- {path: cloudProvider.disableBundledCSIDrivers, effect: OBJECTS, text: "The storage drivers are deployed, or no longer managed."}
- {path: cloudProvider.cloudConfig, effect: RESTART, text: "The provider's configuration is written to each host, and what reads it is restarted."}
- {path: cloudProvider.csiConfig, effect: OBJECTS, text: "The storage driver is reconfigured."}
- {path: cloudProvider.secretProviderClassName, effect: OBJECTS, text: "Where credentials of cloud components come from."}
- {path: cloudProvider.hetzner.networkID, effect: OBJECTS, text: "The cloud controller uses another network; the hosts must be in it already."}
- {path: cloudProvider.hetzner.controlPlane, effect: MACHINES, text: "The load balancer of the control plane at the provider."}
- {path: cloudProvider.kubevirt.controlPlane, effect: MACHINES, text: "The load balancer of the control plane at the provider."}
- {path: cloudProvider.kubevirt.zoneAndRegionEnabled, effect: OBJECTS, text: "The cloud controller is reconfigured."}
- {path: cloudProvider.kubevirt.loadBalancerEnabled, effect: OBJECTS, text: "The cloud controller is reconfigured."}
- {path: cloudProvider.openstack.controlPlane, effect: MACHINES, text: "The load balancer of the control plane at the provider."}
- {path: cloudProvider.vmwareCloudDirector.storageProfile, effect: OBJECTS, text: "The storage class for new volumes."}

- {path: containerRuntime, effect: NODE, text: "containerd is reconfigured and restarted on each host; containers go on."}
- {path: containerRuntime.containerd.sandboxImage, effect: NODE, text: "Image of new pod sandboxes; it follows the Kubernetes version unless it is given."}

- {path: clusterNetwork, effect: IMPOSSIBLE, text: "Networks are fixed when a cluster is installed. Install a new one and move the workloads."}
- {path: clusterNetwork.podSubnet, effect: IMPOSSIBLE, text: "Every node and pod has addresses of this network. Install a new cluster and move the workloads."}
- {path: clusterNetwork.podSubnetIPv6, effect: IMPOSSIBLE, text: "Every node and pod has addresses of this network. Install a new cluster and move the workloads."}
- {path: clusterNetwork.serviceSubnet, effect: IMPOSSIBLE, text: "Every service has an address of this network, and so has the API server's certificate. Install a new cluster and move the workloads."}
- {path: clusterNetwork.serviceSubnetIPv6, effect: IMPOSSIBLE, text: "Every service has an address of this network. Install a new cluster and move the workloads."}
- {path: clusterNetwork.serviceDomainName, effect: IMPOSSIBLE, text: "Every pod resolves names under this domain, and certificates hold it. Install a new cluster and move the workloads."}
- {path: clusterNetwork.nodePortRange, effect: RESTART, text: "The API server hands out ports of the new range; services keep the ports they have."}
- {path: clusterNetwork.cni, effect: IMPOSSIBLE, text: "Another pod network cannot take over from the old one while pods run. Install a new cluster and move the workloads."}
- {path: clusterNetwork.cni.canal, change: OTHER, effect: OBJECTS, text: "The pod network is reconfigured; its pods restart node by node."}
- {path: clusterNetwork.cni.canal.mtu, effect: OBJECTS, text: "The pod network is reconfigured; pods get the new MTU when they are recreated."}
- {path: clusterNetwork.cni.flannel, change: OTHER, effect: OBJECTS, text: "The pod network is reconfigured; its pods restart node by node, and pods of two nodes reach each other when both have the same backend."}
- {path: clusterNetwork.cni.flannel.mtu, effect: OBJECTS, text: "The pod network is reconfigured; pods get the new MTU when they are recreated."}
- {path: clusterNetwork.cni.cilium.enableGatewayAPI, effect: OBJECTS, text: "Cilium is reconfigured; its agents restart node by node."}
- {path: clusterNetwork.cni.cilium.enableHubble, effect: OBJECTS, text: "Cilium is reconfigured; its agents restart node by node."}
- {path: clusterNetwork.cni.cilium.enableL2Announcements, effect: OBJECTS, text: "Cilium is reconfigured; its agents restart node by node."}
- {path: clusterNetwork.cni.cilium.enableLocalRedirectPolicy, effect: OBJECTS, text: "Cilium is reconfigured; its agents restart node by node."}
- {path: clusterNetwork.cni.cilium.kubeProxyReplacement, effect: OBJECTS, text: "Cilium takes over from kube-proxy, or gives back; connections to services break for a moment on each node."}
- {path: clusterNetwork.kubeProxy, effect: OBJECTS, text: "kube-proxy is reconfigured and restarted on each node; connections to services may break for a moment."}

- {path: proxy, effect: NODE, text: "The proxy settings of each host, of containerd and of the control plane; components restart one host after the other."}
- {path: proxy.noProxy, effect: NODE, text: "What is reached without the proxy; containerd and the control plane restart one host after the other."}

- {path: "dynamicWorkers[]", change: ADDED, effect: MACHINES, text: "A set of machines is made, and its nodes join."}
- {path: "dynamicWorkers[]", change: REMOVED, effect: MACHINES, text: "The set is no longer managed; its machines stay until its MachineDeployment is deleted."}
- {path: "dynamicWorkers[]", effect: MACHINES, text: "The machines of the set are replaced one after the other."}
- {path: "dynamicWorkers[].replicas", effect: MACHINES, text: "Machines are made or removed until there are as many."}
- {path: machineController, effect: OBJECTS, text: "machine-controller is deployed, or no longer managed."}
- {path: operatingSystemManager, effect: OBJECTS, text: "operating-system-manager is deployed, or no longer managed."}

- {path: caBundle, effect: RESTART, text: "The certificates that the control plane and the hosts trust."}
- {path: certificateAuthority, effect: RESTART, text: "The certificates that the control plane and the hosts trust."}
- {path: certificateAuthority.certificateValidityPeriod, effect: CLIENT, text: "Holds for certificates that are issued from now on."}
- {path: certificateAuthority.caCertificateValidityPeriod, effect: CLIENT, text: "Matters only when a cluster is installed."}

- {path: features, effect: RESTART, text: "The API server is restarted with other flags on each control plane."}
- {path: features.coreDNS, effect: OBJECTS, text: "CoreDNS is reconfigured."}
- {path: features.metricsServer, effect: OBJECTS, text: "metrics-server is deployed, or no longer managed."}
- {path: features.nodeLocalDNS, effect: NODE, text: "A DNS cache on each node; kubelets are restarted with another DNS address, and pods use it when they are recreated."}
- {path: features.encryptionProviders, effect: RESTART, text: "How secrets are stored in etcd: the API servers restart, then every secret is rewritten."}

- {path: addons, effect: OBJECTS, text: "Addons are applied; what is no longer listed stays until it is deleted."}
- {path: "addons.addons[]", change: ADDED, effect: OBJECTS, text: "The addon is applied."}
- {path: "addons.addons[]", change: REMOVED, effect: OBJECTS, text: "The addon is no longer managed; to remove its objects, set delete: true instead."}
- {path: addons.deleteData, effect: OBJECTS, text: "The listed objects are deleted with their data once no addon, component or Helm release contains them."}
- {path: helmReleases, effect: OBJECTS, text: "The Helm release is upgraded."}
- {path: "helmReleases[]", change: ADDED, effect: OBJECTS, text: "The Helm release is installed."}
- {path: "helmReleases[]", change: REMOVED, effect: OBJECTS, text: "The Helm release is uninstalled."}

- {path: systemPackages, effect: NODE, text: "Package repositories of the hosts are configured, or no longer managed."}
- {path: packageSources, effect: NODE, text: "Where packages come from the next time that one is installed."}
- {path: registryConfiguration, effect: NODE, text: "Images come from another registry: containerd is reconfigured on each host, and components when they are rendered next."}
- {path: loggingConfig, effect: NODE, text: "Kubelets are restarted with other limits for container logs."}
- {path: kubeletConfig, effect: NODE, text: "Every kubelet is restarted with the new settings; pods go on. One that is taken out stays until the next upgrade."}
- {path: tlsCipherSuites, effect: RESTART, text: "The API server, etcd and kubelets are restarted with other cipher suites."}
- {path: controlPlaneComponents, effect: RESTART, text: "The component is restarted with other flags on each control plane."}
- {path: controlPlaneComponents.etcd, effect: RESTART, text: "etcd is restarted with other settings, one member after the other."}

- {path: drain, effect: CLIENT, text: "How pods are evicted, from the next node that is drained."}
- {path: drain.waitSeconds, effect: CLIENT, text: "How long the next drain retries evictions that a budget refuses."}
- {path: drain.notifySeconds, effect: CLIENT, text: "How long the next drain waits for the owners of pods after it notified them."}
- {path: drain.retrySeconds, effect: CLIENT, text: "How long the next drain retries evictions after the owners were notified."}
- {path: drain.then, effect: CLIENT, text: "What the next drain does when evictions are still refused at the end: ask a person, skip the node, or delete the pods."}
- {path: drain.forcedBy, effect: CLIENT, text: "Who is recorded as the person that allows pods to be deleted in spite of their budgets."}
- {path: drain.emptyDir, effect: CLIENT, text: "Whether the next drain evicts pods with emptyDir volumes, whose data is lost then."}
- {path: drain.unmanaged, effect: CLIENT, text: "Whether the next drain evicts pods that no controller starts again."}

- {path: upgrade, effect: CLIENT, text: "How the next upgrade goes."}
- {path: upgrade.through, effect: CLIENT, text: "Which patch versions the next upgrade installs of the minor releases that it passes through."}
- {path: upgrade.maxUnavailable, effect: CLIENT, text: "How many workers the next upgrade takes at once."}
- {path: upgrade.growing, effect: CLIENT, text: "Whether the batches of the next upgrade double in size up to the limit."}
- {path: upgrade.failureBudget, effect: CLIENT, text: "How many workers may fail in the next upgrade before a person is asked."}
- {path: upgrade.groups, effect: CLIENT, text: "Which workers have a limit of their own in the next upgrade."}
- {path: upgrade.windows, effect: CLIENT, text: "When the next upgrade may begin a control plane or a batch."}
- {path: upgrade.gates, effect: CLIENT, text: "What the next upgrade checks before it moves workers and after each batch."}
- {path: upgrade.returnMinutes, effect: CLIENT, text: "How long the next upgrade waits at its end for workers that could not be reached."}

- {path: hostPolicy, effect: CLIENT, text: "Counts when a host becomes a node, and when drift of its operating system is fixed."}
