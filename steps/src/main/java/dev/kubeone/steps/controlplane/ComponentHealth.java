package dev.kubeone.steps.controlplane;

import dev.kubeone.hosts.Command;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Queries the health endpoints of a host's API server, controller manager and scheduler without waiting for the
 * kubelet's probes.
 */
final class ComponentHealth {
    private static final String SILENT = " silent";

    private ComponentHealth() {}

    /** Describes the first unhealthy component, or returns empty if all are healthy. */
    static Optional<String> problem(StepContext context, HostConfig host) {
        var result = context.session(host)
                .run(new Command(
                        "component-health",
                        Script.file("controlplane/component-health.sh")
                                .with("controlplane/health.sh")
                                .withoutPrelude(),
                        Map.of(),
                        Duration.ofSeconds(20)));
        if (!result.succeeded()) {
            return Optional.of("could not check the control plane components on " + host.displayName());
        }
        return result.stdout()
                .lines()
                .filter(line -> line.endsWith(SILENT))
                .map(line -> line.replace(SILENT, "") + " on " + host.displayName() + " does not report healthy")
                .findFirst();
    }
}
