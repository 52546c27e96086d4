package dev.kubeone.steps.nodes;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;

/** Checks that no node changes its role in place, which kubeadm cannot do. */
public final class SameRole extends HostGuard {
    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var cluster = host.facts().cluster();
        if (!host.member() || !cluster.complete() || controlPlane(host) == host.controlPlane()) {
            return Optional.empty();
        }
        var is = host.controlPlane() ? "worker" : "control plane";
        var wanted = host.controlPlane() ? "control plane" : "worker";
        return Problem.of(
                "the host is a " + is + " of this cluster, but the manifest lists it as a " + wanted,
                host.controlPlane()
                        ? "run kubeone-client apply to join it again as a control plane"
                        : "remove it from the manifest and run kubeone-client apply --remove-hosts -m FILE, then add it in its new"
                                + " role");
    }

    /** A control plane node whose static pods were deleted still has etcd data or credentials. */
    public static boolean controlPlane(HostView host) {
        var cluster = host.facts().cluster();
        return cluster.staticPods().contains("kube-apiserver") || cluster.etcdData() || cluster.adminConf();
    }
}
