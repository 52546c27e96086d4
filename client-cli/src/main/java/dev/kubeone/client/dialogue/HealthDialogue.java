package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.WorkerRequest;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.HealthText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.workflows.contract.HealthWorkflow;
import java.time.Duration;

/** Shows the health of a cluster. */
public final class HealthDialogue {
    private static final Duration BASE_LIMIT = Duration.ofMinutes(2);

    /** A worker checks 50 hosts at a time, and waits ten seconds for one that is unreachable. */
    private static final Duration PER_HOST = Duration.ofMillis(250);

    private final Screen screen;

    public HealthDialogue(Screen screen) {
        this.screen = screen;
    }

    /** Returns 0 if everything is healthy, 10 if anything is unhealthy, and otherwise 14. */
    public int run(KubeOneCluster manifest, Server server) {
        var limit = BASE_LIMIT.plus(PER_HOST.multipliedBy(manifest.hosts().size()));
        var health = new WorkerRequest(HealthWorkflow.class, "health", "check health", limit)
                .send(server, manifest.name(), new HealthRequest(manifest), ClusterHealth.class);
        screen.answer(health, new HealthText(health, screen.nowMs(), screen.all()).lines(screen.ink()));
        return switch (health.health()) {
            case HEALTHY -> 0;
            case UNHEALTHY -> FailureKind.RUNTIME.exitCode();
            case UNKNOWN -> FailureKind.HOST_UNREACHABLE.exitCode();
        };
    }
}
