package dev.kubeone.steps.kubernetes;

import java.util.Optional;

/** Queries the control plane's static pods, leader leases and configuration. */
public interface ControlPlanes {

    /**
     * Returns why a container of the node's static pods is not running, or empty if all are. They may not be ready yet,
     * because the kubelet first probes a new container after ten seconds.
     */
    Optional<String> whyNotRunning(String node);

    /**
     * Returns the holder and renewal time of a component's lease, or empty if it was never held. A changed value
     * indicates an active leader.
     */
    Optional<String> leaseRenewal(String component);

    /** Returns kubeadm's ClusterConfiguration as YAML, or "" if there is none. */
    String kubeadmConfiguration();

    /** Returns the cluster-wide KubeletConfiguration as YAML, or "" if there is none. */
    String kubeletConfiguration();

    /** Returns CoreDNS's configuration, or "" if there is none. */
    String corefile();

    /** Returns the image of CoreDNS, or "" if it is not deployed. */
    String dnsImage();
}
