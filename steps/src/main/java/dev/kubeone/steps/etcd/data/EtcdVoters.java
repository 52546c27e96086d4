package dev.kubeone.steps.etcd.data;

import static dev.kubeone.steps.etcd.EtcdCheck.ETCD;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;

/**
 * Blocks a run that may restart, add or remove etcd members while one has the wrong raft voters. A restart puts them into
 * effect, and a new member inherits them.
 */
public final class EtcdVoters extends HostGuard {

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        return ETCD.of(host).votersProblem().filter(any -> host.member() && restorable(view));
    }

    /** The remedy is a restore, which may need another run to renew certificates or put files back first. */
    private static boolean restorable(ClusterView view) {
        return new ControlPlaneIntact(host -> host.controlPlane() && host.member())
                .blockers(view)
                .isEmpty();
    }
}
