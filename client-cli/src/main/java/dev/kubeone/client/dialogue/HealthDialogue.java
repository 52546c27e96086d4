package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.WorkerRequest;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.HealthText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.workflows.trust.WorkflowTypes;

/** Shows the health of a cluster. */
public final class HealthDialogue {
    private final Screen screen;

    public HealthDialogue(Screen screen) {
        this.screen = screen;
    }

    /** Returns 0 if everything is healthy, 10 if anything is unhealthy, and otherwise 14. */
    public int run(KubeOneCluster manifest, Server server) {
        var health = WorkerRequest.start(
                        server, WorkflowTypes.HEALTH, "check health", manifest.name(), new HealthRequest(manifest))
                .result(ClusterHealth.class);
        screen.answer(health, new HealthText(health, screen.nowMs(), screen.all()).lines(screen.ink()));
        return exitCode(health.health());
    }

    static int exitCode(Health health) {
        return switch (health) {
            case HEALTHY -> 0;
            case UNHEALTHY -> FailureKind.RUNTIME.exitCode();
            case UNKNOWN -> FailureKind.HOST_UNREACHABLE.exitCode();
        };
    }
}
