package dev.kubeone.steps.versions;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;

/** Blocks a run that is not an upgrade while an upgrade is unfinished. */
public final class UpgradeFinished extends HostGuard {
    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var version = host.facts().components().unfinished();
        return version.isEmpty()
                ? Optional.empty()
                : Problem.of("its upgrade to " + version + " has not finished", "run kubeone-client apply first");
    }
}
