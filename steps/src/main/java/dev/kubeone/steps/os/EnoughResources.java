package dev.kubeone.steps.os;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;

/** Checks kubeadm's preflight requirements for a control plane: two CPUs and 1700 MB of memory. */
public final class EnoughResources extends HostGuard {
    private static final int CPUS = 2;
    private static final long MEMORY_MB = 1700;

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var machine = host.facts().machine();
        if (!host.controlPlane() || host.member()) {
            return Optional.empty();
        }
        if (machine.cpus() < CPUS) {
            return Problem.of(
                    "a control plane needs " + CPUS + " CPUs, but the host has " + machine.cpus(),
                    "use a larger machine");
        }
        if (machine.memoryMb() < MEMORY_MB) {
            return Problem.of(
                    "a control plane needs " + MEMORY_MB + " MB of memory, but the host has " + machine.memoryMb()
                            + " MB",
                    "use a larger machine");
        }
        return Optional.empty();
    }
}
