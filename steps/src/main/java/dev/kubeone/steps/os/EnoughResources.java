package dev.kubeone.steps.os;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;

/** Processors and memory as kubeadm's preflight wants them for a control plane: two CPUs and 1700 MB. */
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
                    "a control plane needs " + CPUS + " CPUs, the host has " + machine.cpus(), "use a bigger machine");
        }
        if (machine.memoryMb() < MEMORY_MB) {
            return Problem.of(
                    "a control plane needs " + MEMORY_MB + " MB of memory, the host has " + machine.memoryMb() + " MB",
                    "use a bigger machine");
        }
        return Optional.empty();
    }
}
