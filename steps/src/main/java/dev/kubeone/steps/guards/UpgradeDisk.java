package dev.kubeone.steps.guards;

import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.planning.HostView;
import java.util.Optional;

/** Room under /var for the new packages and images, and on control planes for the copy of etcd that kubeadm makes. */
public final class UpgradeDisk extends HostGuard {
    private static final long CONTROL_PLANE_MB = 2500;
    private static final long WORKER_MB = 1000;

    @Override
    public String name() {
        return "UpgradeDisk";
    }

    @Override
    Optional<Finding> look(ClusterView view, HostView host) {
        var free = host.facts().machine().freeDiskMb();
        var needed = host.controlPlane() ? CONTROL_PLANE_MB : WORKER_MB;
        return free >= needed
                ? Optional.empty()
                : Finding.of(
                        "/var, or a disk of its own below it for containerd or the kubelet, has " + free
                                + " MB free, an upgrade needs " + needed + " MB",
                        "free or add disk space: crictl rmi --prune (package cri-tools) removes unused images");
    }
}
