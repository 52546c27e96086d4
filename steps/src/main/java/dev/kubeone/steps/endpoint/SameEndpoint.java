package dev.kubeone.steps.endpoint;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;

/** Blocks a run that would leave some kubeconfigs at another API endpoint than the manifest's. Only an apply moves them. */
public final class SameEndpoint extends HostGuard {

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        return PreviousEndpoints.on(view, host)
                .map(is -> new Problem(
                        "the cluster's API endpoint is https://" + is + ", but the manifest specifies https://"
                                + view.manifest().controlPlaneEndpoint(),
                        "revert apiEndpoint, or change the endpoint with kubeone-client apply, which needs a working API server"
                                + " and every host"));
    }
}
