# The impact of changing a field on a running cluster. The longest matching path takes precedence, and an entry with a
# change (ADDED, REMOVED, PATCH, NEXT_MINOR, FAR_AHEAD, BACK, OTHER) overrides one without. Effects are in Effect.java.

- {path: name, effect: IMPOSSIBLE, text: "The name identifies the cluster and all its resources. Install a new cluster and migrate the workloads."}

- {path: versions, effect: UPGRADE, text: "The Kubernetes version changes."}
- {path: versions.kubernetes, change: PATCH, effect: UPGRADE, text: "Patch upgrade. Control planes are upgraded one at a time, then each node is drained and its kubelet upgraded."}
- {path: versions.kubernetes, change: NEXT_MINOR, effect: UPGRADE, text: "Minor upgrade. Control planes are upgraded one at a time, then each node is drained and its kubelet upgraded, then addons are updated. Check for removed APIs first."}
- {path: versions.kubernetes, change: FAR_AHEAD, effect: UPGRADE, text: "Upgrade across several minor releases in one run. Control planes go through each release, and kubelets skip releases as far as the version skew policy allows. Check for removed APIs first."}
- {path: versions.kubernetes, change: BACK, effect: IMPOSSIBLE, text: "Downgrades are not supported, because etcd data may already be in the newer format. Restore a snapshot into a new cluster."}

- {path: apiVersion, effect: CLIENT, text: "Only the manifest format changes. The impact depends on the other fields."}
- {path: kind, effect: CLIENT, text: "Only identifies the document type."}

- {path: "controlPlane.hosts[]", change: ADDED, effect: JOIN, text: "A control plane joins the cluster and is added as an etcd member."}
- {path: "controlPlane.hosts[]", change: REMOVED, effect: LEAVE, text: "The control plane must be drained, removed from etcd and reset. Remove one at a time to preserve etcd quorum."}
- {path: "controlPlane.hosts[]", effect: CLIENT, text: "Only the description of the host changes."}
- {path: "controlPlane.hosts[].publicAddress", effect: CLIENT, text: "Only the SSH address changes, provided that it is the same host."}
- {path: "controlPlane.hosts[].privateAddress", effect: IMPOSSIBLE, text: "The address is used in etcd, certificates and manifests on the host. Remove the host and join it again."}
- {path: "controlPlane.hosts[].ipv6Addresses", effect: IMPOSSIBLE, text: "Node addresses are set when the node joins. Remove the host and join it again."}
- {path: "controlPlane.hosts[].hostname", effect: IMPOSSIBLE, text: "A node cannot be renamed. Remove the host and join it again with the new name."}
- {path: "controlPlane.hosts[].isLeader", effect: CLIENT, text: "Applies only during installation."}
- {path: "controlPlane.hosts[].taints", effect: NODE, text: "The node's taints are updated. NoExecute taints evict pods."}
- {path: "controlPlane.hosts[].labels", effect: NODE, text: "The node's labels are updated. Running pods are not affected."}
- {path: "controlPlane.hosts[].annotations", effect: NODE, text: "The node's annotations are updated."}
- {path: "controlPlane.hosts[].kubelet", effect: NODE, text: "The kubelet is restarted with the new settings. Pods keep running."}
- {path: "controlPlane.hosts[].operatingSystem", effect: IMPOSSIBLE, text: "The operating system of a host cannot be changed. Remove the host, reinstall it and join it again."}
- {path: "controlPlane.nodeSets", effect: MACHINES, text: "Control plane machines are created or deleted at the provider."}

- {path: "staticWorkers.hosts[]", change: ADDED, effect: JOIN, text: "A worker joins the cluster."}
- {path: "staticWorkers.hosts[]", change: REMOVED, effect: LEAVE, text: "The worker must be drained, removed from the cluster and reset."}
- {path: "staticWorkers.hosts[]", effect: CLIENT, text: "Only the description of the host changes."}
- {path: "staticWorkers.hosts[].publicAddress", effect: CLIENT, text: "Only the SSH address changes, provided that it is the same host."}
- {path: "staticWorkers.hosts[].privateAddress", effect: IMPOSSIBLE, text: "The node address is set when the node joins. Remove the host and join it again."}
- {path: "staticWorkers.hosts[].ipv6Addresses", effect: IMPOSSIBLE, text: "Node addresses are set when the node joins. Remove the host and join it again."}
- {path: "staticWorkers.hosts[].hostname", effect: IMPOSSIBLE, text: "A node cannot be renamed. Remove the host and join it again with the new name."}
- {path: "staticWorkers.hosts[].isLeader", effect: CLIENT, text: "Has no effect on a worker."}
- {path: "staticWorkers.hosts[].taints", effect: NODE, text: "The node's taints are updated. NoExecute taints evict pods."}
- {path: "staticWorkers.hosts[].labels", effect: NODE, text: "The node's labels are updated. Running pods are not affected."}
- {path: "staticWorkers.hosts[].annotations", effect: NODE, text: "The node's annotations are updated."}
- {path: "staticWorkers.hosts[].kubelet", effect: NODE, text: "The kubelet is restarted with the new settings. Pods keep running."}
- {path: "staticWorkers.hosts[].operatingSystem", effect: IMPOSSIBLE, text: "The operating system of a host cannot be changed. Remove the host, reinstall it and join it again."}

- {path: apiEndpoint.host, effect: NODE, text: "Certificates, kubeconfigs and kube-proxy are moved to the new endpoint. Kubelets are restarted and machines are replaced."}
- {path: apiEndpoint.port, effect: NODE, text: "Kubeconfigs and kube-proxy are moved to the new port. Kubelets are restarted and machines are replaced."}
- {path: apiEndpoint.virtualIP, effect: NODE, text: "keepalived and haproxy are installed, reconfigured or removed on the control planes."}
- {path: apiEndpoint.shutdownDelaySeconds, effect: RESTART, text: "The API servers are restarted, one at a time."}
- {path: apiEndpoint.watchdog, effect: NODE, text: "The API watchdog is installed on or removed from the control planes. No component is restarted."}
- {path: apiEndpoint.alternativeNames, effect: RESTART, text: "The API server's certificate is reissued on each control plane."}

- {path: cloudProvider, effect: IMPOSSIBLE, text: "The provider of a cluster cannot be changed. Install a new cluster and migrate the workloads."}
- {path: cloudProvider.external, effect: RESTART, text: "Changes which component manages cloud resources. The control plane and every kubelet are reconfigured."}
- {path: cloudProvider.disableBundledCSIDrivers, effect: OBJECTS, text: "The storage drivers are deployed, or no longer managed."}
- {path: cloudProvider.cloudConfig, effect: RESTART, text: "The cloud config is written to each host, and the components that read it are restarted."}
- {path: cloudProvider.csiConfig, effect: OBJECTS, text: "The storage driver is reconfigured."}
- {path: cloudProvider.secretProviderClassName, effect: OBJECTS, text: "Cloud components read their credentials from a different source."}
- {path: cloudProvider.aws.region, effect: OBJECTS, text: "Affects the addons whose templates read it."}
- {path: cloudProvider.aws.controlPlane, effect: MACHINES, text: "Affects the control plane load balancer at the provider."}
- {path: cloudProvider.azure.controlPlane, effect: MACHINES, text: "Affects the control plane load balancer at the provider."}
- {path: cloudProvider.digitalocean.controlPlane, effect: MACHINES, text: "Affects the control plane load balancer at the provider."}
- {path: cloudProvider.gce.controlPlane, effect: MACHINES, text: "Affects the control plane load balancer at the provider."}
- {path: cloudProvider.hetzner.networkID, effect: OBJECTS, text: "The cloud controller uses a different network. The hosts must already be attached to it."}
- {path: cloudProvider.hetzner.controlPlane, effect: MACHINES, text: "Affects the control plane load balancer at the provider."}
- {path: cloudProvider.kubevirt.controlPlane, effect: MACHINES, text: "Affects the control plane load balancer at the provider."}
- {path: cloudProvider.kubevirt.zoneAndRegionEnabled, effect: OBJECTS, text: "The cloud controller is reconfigured."}
- {path: cloudProvider.kubevirt.loadBalancerEnabled, effect: OBJECTS, text: "The cloud controller is reconfigured."}
- {path: cloudProvider.openstack.controlPlane, effect: MACHINES, text: "Affects the control plane load balancer at the provider."}
- {path: cloudProvider.vmwareCloudDirector.storageProfile, effect: OBJECTS, text: "Affects the storage class for new volumes."}

- {path: containerRuntime, effect: NODE, text: "containerd is reconfigured and restarted on each host. Containers keep running."}
- {path: containerRuntime.containerd.sandboxImage, effect: NODE, text: "New pod sandboxes use this image. Unless it is set, it depends on the Kubernetes version."}

- {path: clusterNetwork, effect: IMPOSSIBLE, text: "Networks cannot be changed after installation. Install a new cluster and migrate the workloads."}
- {path: clusterNetwork.podSubnet, change: GROWN, effect: NODE, text: "Requires Canal or flannel. The controller managers, kube-proxy and the pod network are restarted. Pods keep their addresses."}
- {path: clusterNetwork.podSubnet, effect: IMPOSSIBLE, text: "Every node and pod uses addresses from this subnet, so it can only grow. Install a new cluster and migrate the workloads."}
- {path: clusterNetwork.podSubnetIPv6, effect: IMPOSSIBLE, text: "Every node and pod uses addresses from this subnet. Install a new cluster and migrate the workloads."}
- {path: clusterNetwork.serviceSubnet, effect: IMPOSSIBLE, text: "Every Service and the API server certificate use addresses from this subnet. Install a new cluster and migrate the workloads."}
- {path: clusterNetwork.serviceSubnetIPv6, effect: IMPOSSIBLE, text: "Every Service uses an address from this subnet. Install a new cluster and migrate the workloads."}
- {path: clusterNetwork.serviceDomainName, effect: IMPOSSIBLE, text: "Pod DNS and certificates use this domain. Install a new cluster and migrate the workloads."}
- {path: clusterNetwork.nodePortRange, effect: RESTART, text: "The API server allocates ports from the new range. Existing Services keep their ports."}
- {path: clusterNetwork.cni, effect: IMPOSSIBLE, text: "The CNI plugin cannot be replaced while pods are running. Install a new cluster and migrate the workloads."}
- {path: clusterNetwork.cni.canal, change: OTHER, effect: OBJECTS, text: "The pod network is reconfigured; its pods restart node by node."}
- {path: clusterNetwork.cni.canal.mtu, effect: OBJECTS, text: "The pod network is reconfigured; pods get the new MTU when they are recreated."}
- {path: clusterNetwork.cni.flannel, change: OTHER, effect: OBJECTS, text: "The pod network is reconfigured and its pods restart node by node. Pods on different nodes can communicate only when both nodes use the same backend."}
- {path: clusterNetwork.cni.flannel.mtu, effect: OBJECTS, text: "The pod network is reconfigured; pods get the new MTU when they are recreated."}
- {path: clusterNetwork.cni.cilium.enableGatewayAPI, effect: OBJECTS, text: "Cilium is reconfigured; its agents restart node by node."}
- {path: clusterNetwork.cni.cilium.enableHubble, effect: OBJECTS, text: "Cilium is reconfigured; its agents restart node by node."}
- {path: clusterNetwork.cni.cilium.enableL2Announcements, effect: OBJECTS, text: "Cilium is reconfigured; its agents restart node by node."}
- {path: clusterNetwork.cni.cilium.enableLocalRedirectPolicy, effect: OBJECTS, text: "Cilium is reconfigured; its agents restart node by node."}
- {path: clusterNetwork.cni.cilium.kubeProxyReplacement, effect: OBJECTS, text: "Service traffic switches between kube-proxy and Cilium. Connections to Services are briefly interrupted on each node."}
- {path: clusterNetwork.kubeProxy, effect: OBJECTS, text: "kube-proxy is reconfigured and restarted on each node. A new mode is checked on one node before the next. A removed setting returns to its default. Connections to Services may be briefly interrupted."}

- {path: proxy, effect: NODE, text: "The proxy settings of the hosts are updated. containerd, the kubelet and the API server restart one host at a time."}
- {path: proxy.noProxy, effect: NODE, text: "The proxy exclusions are updated. containerd, the kubelet and the API server restart one host at a time."}

- {path: "dynamicWorkers[]", change: ADDED, effect: MACHINES, text: "The machines of the worker set are created and join the cluster."}
- {path: "dynamicWorkers[]", change: REMOVED, effect: MACHINES, text: "The worker set is no longer managed. Its machines remain until its MachineDeployment is deleted."}
- {path: "dynamicWorkers[]", effect: MACHINES, text: "The machines of the worker set are replaced one at a time."}
- {path: "dynamicWorkers[].replicas", effect: MACHINES, text: "Machines are created or deleted to match the replica count."}
- {path: machineController, effect: OBJECTS, text: "machine-controller is deployed, or no longer managed."}
- {path: operatingSystemManager, effect: OBJECTS, text: "operating-system-manager is deployed, or no longer managed."}

- {path: caBundle, effect: RESTART, text: "Changes the CA certificates that the control plane and the hosts trust."}
- {path: certificateAuthority, effect: RESTART, text: "Changes the CA certificates that the control plane and the hosts trust."}
- {path: certificateAuthority.certificateValidityPeriod, effect: CLIENT, text: "Applies only to newly issued certificates."}
- {path: certificateAuthority.caCertificateValidityPeriod, effect: CLIENT, text: "Applies only during installation."}

- {path: features, effect: RESTART, text: "The API server is restarted with the new flags on each control plane."}
- {path: features.coreDNS, effect: OBJECTS, text: "CoreDNS is reconfigured."}
- {path: features.metricsServer, effect: OBJECTS, text: "metrics-server is deployed, or no longer managed."}
- {path: features.nodeLocalDNS, effect: NODE, text: "The DNS cache is deployed or removed. In IPVS mode, kubelets are restarted with a new DNS address, and the cache stays until the pods that use it are recreated."}
- {path: features.encryptionProviders, effect: RESTART, text: "Changes how Secrets are stored in etcd. The API servers restart, then every Secret is rewritten."}

- {path: addons, effect: OBJECTS, text: "Addons are applied. An addon that is no longer listed remains until it is deleted."}
- {path: "addons.addons[]", change: ADDED, effect: OBJECTS, text: "The addon is applied."}
- {path: "addons.addons[]", change: REMOVED, effect: OBJECTS, text: "The addon is no longer managed; to remove its objects, set delete: true instead."}
- {path: addons.deleteData, effect: OBJECTS, text: "The listed objects are deleted with their data once no addon, component or Helm release contains them."}
- {path: helmReleases, effect: OBJECTS, text: "The Helm release is upgraded."}
- {path: "helmReleases[]", change: ADDED, effect: OBJECTS, text: "The Helm release is installed."}
- {path: "helmReleases[]", change: REMOVED, effect: OBJECTS, text: "The Helm release is uninstalled."}

- {path: systemPackages, effect: NODE, text: "Package repositories of the hosts are configured, or no longer managed."}
- {path: packageSources, effect: NODE, text: "Applies the next time a package is installed."}
- {path: packageSources.bundle, effect: NODE, text: "Hosts get the packages and images that they lack from the bundle, and lose those of earlier bundles."}
- {path: packageSources.containerd.version, effect: NODE, text: "containerd is replaced and restarted on each host that runs another version. Without a version, each node keeps its release line."}
- {path: registryConfiguration, effect: NODE, text: "Images are pulled from a different registry. containerd is reconfigured on each host, and components are updated the next time they are rendered."}
- {path: loggingConfig, effect: NODE, text: "Kubelets are restarted with the new container log limits."}
- {path: kubeletConfig, effect: NODE, text: "Every kubelet is restarted with the new settings. Pods keep running. A removed setting returns to its default."}
- {path: tlsCipherSuites, effect: RESTART, text: "The API server, etcd and kubelets are restarted with the new cipher suites."}
- {path: controlPlaneComponents, effect: RESTART, text: "The component is restarted with the new flags on each control plane."}
- {path: controlPlaneComponents.etcd, effect: RESTART, text: "etcd is restarted with the new settings, one member at a time."}

- {path: drain, effect: CLIENT, text: "Applies to the next drain."}
- {path: drain.waitSeconds, effect: CLIENT, text: "Sets how long the next drain retries evictions that a PodDisruptionBudget blocks."}
- {path: drain.notifySeconds, effect: CLIENT, text: "Sets how long the next drain waits after notifying pod owners."}
- {path: drain.retrySeconds, effect: CLIENT, text: "Sets how long the next drain retries evictions after notifying pod owners."}
- {path: drain.then, effect: CLIENT, text: "Sets what the next drain does if evictions remain blocked: wait for an operator, skip the node, or delete the pods."}
- {path: drain.forcedBy, effect: CLIENT, text: "Sets who is recorded as approving pod deletion regardless of PodDisruptionBudgets."}
- {path: drain.emptyDir, effect: CLIENT, text: "Sets whether the next drain evicts pods with emptyDir volumes, whose data is lost on eviction."}
- {path: drain.unmanaged, effect: CLIENT, text: "Sets whether the next drain evicts pods that are not managed by a controller."}

- {path: upgrade, effect: CLIENT, text: "Applies to the next upgrade."}
- {path: upgrade.through, effect: CLIENT, text: "Sets the patch versions that the next upgrade uses for intermediate minor releases."}
- {path: upgrade.maxUnavailable, effect: CLIENT, text: "Sets how many workers the next upgrade processes in parallel."}
- {path: upgrade.growing, effect: CLIENT, text: "Sets whether the next upgrade doubles the batch size up to the limit."}
- {path: upgrade.failureBudget, effect: CLIENT, text: "Sets how many workers can fail in the next upgrade before it waits for an operator."}
- {path: upgrade.groups, effect: CLIENT, text: "Sets which workers have a separate limit in the next upgrade."}
- {path: upgrade.windows, effect: CLIENT, text: "Sets when the next upgrade can start a control plane or a batch."}
- {path: upgrade.gates, effect: CLIENT, text: "Sets the checks that the next upgrade runs before upgrading workers and after each batch."}
- {path: upgrade.returnMinutes, effect: CLIENT, text: "Sets how long the next upgrade waits at the end for unreachable workers."}

- {path: upgrade.rebootMinutes, effect: CLIENT, text: "Sets how long the next patch or reboot waits for a host to return."}
- {path: backupRecipients, effect: CLIENT, text: "The cluster's record gets these keys, for which later backups are encrypted."}
- {path: site, effect: CLIENT, text: "The workers of another site manage the cluster. They need their own access to its hosts, secrets and backups."}
- {path: hooks, effect: CLIENT, text: "Sets the scripts and Jobs that run around the next drain."}

- {path: hostPolicy, effect: CLIENT, text: "Applies when a host joins the cluster and when operating system drift is repaired."}

- {path: drain.releasedBudgets, effect: CLIENT, text: "Sets which PodDisruptionBudgets may allow no eviction when an upgrade is planned."}
- {path: clusterNetwork.clusterDNS, effect: NODE, text: "Every kubelet is restarted. Only new pods get the new name servers."}
- {path: features.authenticationConfiguration, effect: RESTART, text: "The API server is restarted with the new configuration on each control plane."}
- {path: kubeletConfig.extraConfig, effect: NODE, text: "Every kubelet is restarted with the new settings. A node is drained first if its CPU or memory manager changes."}
- {path: journald, effect: NODE, text: "journald is restarted on each host with the new limit."}
- {path: kubeadm, effect: RESTART, text: "The control plane is generated again and restarted, one host at a time."}
- {path: "files[]", effect: NODE, text: "The file is written or removed. containerd, the kubelet or a control plane component is restarted if it reads the file."}
