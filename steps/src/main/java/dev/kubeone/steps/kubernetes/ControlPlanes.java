package dev.kubeone.steps.kubernetes;

import java.util.Optional;

/** The static pods of control planes, and which of them lead. */
public interface ControlPlanes {

    /**
     * Why not all containers of a control plane's static pods run, or empty if they do. They may still be on their way to
     * ready: kubelets ask a new component for the first time after ten seconds.
     */
    Optional<String> whyNotRunning(String node);

    /**
     * Who holds the lease of a component and when it was renewed, as one text: two that differ mean that a leader is at
     * work. Empty if nobody ever held it.
     */
    Optional<String> leaseRenewal(String component);

    /** kubeadm's ClusterConfiguration as the cluster keeps it, a YAML document; "" if there is none. */
    String kubeadmConfiguration();

    /** The KubeletConfiguration that kubeadm gives all nodes, a YAML document; "" if there is none. */
    String kubeletConfiguration();
}
