package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.fleet.ClusterProgress.State;
import dev.kubeone.model.fleet.SoakCheck;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.workflows.contract.FleetActivities;
import dev.kubeone.workflows.contract.Names;
import io.temporal.workflow.Async;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the health of a rollout's cluster after its run, and keeps the time for which it has been healthy. */
final class ClusterSoak {
    private static final int CHECKS_PER_SOAK = 20;
    private static final Duration MOST_OFTEN = Duration.ofSeconds(2);
    private static final Duration LEAST_OFTEN = Duration.ofMinutes(5);

    /** Each change of health adds to the history, which has a limit. */
    private static final int MOST_CHANGES = 20;

    private final KubeOneCluster manifest;
    private final Duration time;
    private List<String> ignored = List.of();
    private long healthySinceMs;
    private long checkedAtMs;
    private int changes;
    private boolean broke;

    ClusterSoak(KubeOneCluster manifest, Duration time) {
        this.manifest = manifest;
        this.time = time;
    }

    boolean isWanted() {
        return !time.isZero();
    }

    /** Lists the workloads that are unavailable before the run. */
    Promise<SoakCheck> listWorkloads() {
        return Async.function(
                site("list unavailable workloads")::checkSoakingCluster,
                new SoakCheck.Request(manifest, ignored, null, true));
    }

    void ignore(List<String> workloads) {
        ignored = workloads;
    }

    void begin() {
        healthySinceMs = RunRecord.now();
    }

    boolean hasBegun() {
        return healthySinceMs != 0;
    }

    /** @param unwatched whether nothing has checked the cluster for a while, so that the soak time must start over */
    void resume(boolean unwatched) {
        broke |= unwatched;
        changes = 0;
    }

    /** @param known if not null, the check returns only when the health is different */
    Promise<SoakCheck> check(@Nullable Health known) {
        var site = site(known == null ? "check its health" : "watch its health");
        return Async.function(site::checkSoakingCluster, new SoakCheck.Request(manifest, ignored, known, false));
    }

    /** Returns the state that the cluster has after this result. */
    State found(Health health) {
        if (health == Health.HEALTHY) {
            checkedAtMs = RunRecord.now();
            healthySinceMs = broke ? checkedAtMs : healthySinceMs;
            broke = false;
            return State.SOAKING;
        }
        broke |= health == Health.UNHEALTHY;
        if (++changes > MOST_CHANGES) {
            return State.FAILED;
        }
        return health == Health.UNHEALTHY ? State.UNHEALTHY : State.UNKNOWN;
    }

    int failedChecks() {
        return changes;
    }

    /** Whether a check at or after this time has found the cluster healthy. */
    boolean healthyAt(long ms) {
        return checkedAtMs >= ms;
    }

    long endsAtMs() {
        return healthySinceMs + time.toMillis();
    }

    private FleetActivities site(String what) {
        var interval = Collections.min(
                List.of(LEAST_OFTEN, Collections.max(List.of(MOST_OFTEN, time.dividedBy(CHECKS_PER_SOAK)))));
        var queue = Names.atSite(Workflow.getInfo().getTaskQueue(), manifest.site());
        return Workflow.newActivityStub(
                FleetActivities.class, StepOptions.polling(manifest.name() + ": " + what, queue, interval, interval));
    }
}
