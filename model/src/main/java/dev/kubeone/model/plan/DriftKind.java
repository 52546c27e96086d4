package dev.kubeone.model.plan;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** The categories of drift between a cluster and its manifest. The constant names are user-facing. */
public enum DriftKind {
    os("swap, kernel modules and parameters, journal size limit, proxies", true),
    repositories("package repositories and their keys; packages of a bundle", true),
    containerd("containerd, its version and its configuration", true),
    packages("versions and holds of kubelet, kubeadm and kubectl; images of a bundle", true),
    files("static pods, kubelet configuration, units, drop-ins and file modes", true),
    labels("deleted Node objects; node labels, annotations and taints", true),
    addons("addon objects, field by field", true),
    machines("MachineDeployments, field by field, and machines that do not match their MachineDeployment", true),
    hosts("hosts that are unreachable or have not joined the cluster", false),
    nodes("nodes that are not Ready, or not in the manifest", false),
    etcd("missing etcd members", false),
    system("unavailable kube-system pods; unavailable APIs; namespaces stuck in Terminating", false),
    certificates(
            "control plane certificates that expire soon or lack required names; expired kubelet certificates", true);

    private final String covers;
    private final boolean fixable;

    DriftKind(String covers, boolean fixable) {
        this.covers = covers;
        this.fixable = fixable;
    }

    /** A user-facing description of the category. */
    public String covers() {
        return covers;
    }

    /** Whether this drift can be repaired automatically. */
    public boolean fixable() {
        return fixable;
    }

    /** Returns the kind with this name, if any. */
    public static Optional<DriftKind> of(String name) {
        return Arrays.stream(values()).filter(kind -> kind.name().equals(name)).findFirst();
    }

    /** The names of all repairable kinds, such as "os, repositories". */
    public static String fixableNames() {
        return Arrays.stream(values())
                .filter(DriftKind::fixable)
                .map(Enum::name)
                .collect(Collectors.joining(", "));
    }
}
