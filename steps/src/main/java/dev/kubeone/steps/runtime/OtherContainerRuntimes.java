package dev.kubeone.steps.runtime;

import static dev.kubeone.steps.packages.PackagesCheck.PACKAGES;

import dev.kubeone.steps.packages.PackagesCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;

/** Blocks a run that would replace a container runtime of another origin, unless the manifest allows that. */
public final class OtherContainerRuntimes extends HostGuard {
    private static final String ALLOW = "set hostPolicy.containerRuntimes: replace in the manifest";

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        if (PackagesCheck.replaces(view.manifest())) {
            return Optional.empty();
        }
        var facts = PACKAGES.of(host);
        if (!facts.conflicts().isEmpty()) {
            return Problem.of(
                    "installing the containerd package would remove " + String.join(", ", facts.conflicts())
                            + " and stop the containers running there",
                    host.member() ? ALLOW + ", which drains the node first" : "remove them from the host, or " + ALLOW);
        }
        return !facts.unpackagedRuntime().isEmpty()
                        && host.supported()
                        && new InstallContainerd().needed(view, host).isPresent()
                ? Problem.of(
                        "the node uses " + String.join(", ", facts.unpackagedRuntime())
                                + " instead of the containerd package",
                        ALLOW + ", which drains the node and moves those files aside")
                : Optional.empty();
    }
}
