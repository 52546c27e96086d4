package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.run.RunState;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Waits at the end of a run, for as long as the manifest specifies, for workers that were quarantined as unreachable.
 * Workers that were quarantined for other reasons require an operator and are not waited for.
 */
final class Readmission {
    private static final Duration OFTEN = Duration.ofMinutes(1);

    /** The interval is the elapsed time divided by this (one hour after ten hours), which keeps histories short. */
    private static final int RARER = 10;

    private final RunRecord run;
    private final HostObservations observations;
    private final Runnable publish;
    private final Continuation continuation;
    private final long beganAtMs;
    private final long untilMs;

    Readmission(RunRecord run, Targets targets, Runnable publish, Continuation continuation) {
        this.continuation = continuation;
        this.beganAtMs = run.awaitsHostsSinceMs();
        this.run = run;
        this.observations = new HostObservations(targets);
        this.publish = publish;
        this.untilMs = beganAtMs
                + Duration.ofMinutes(run.request().manifest().upgrade().returnMinutes())
                        .toMillis();
    }

    /**
     * Returns true once at least one worker is reachable again and its steps are pending. Returns false if there is no
     * worker to wait for, the time limit has expired, or the run is cancelled.
     */
    boolean oneIsBack() {
        while (!run.decisions().cancelRequested() && RunRecord.now() < untilMs && !away().isEmpty()) {
            continuation.safePoint();
            run.phase().enterUntil(untilMs, RunState.RUNNING, "unreachable quarantined hosts: " + names());
            publish.run();
            Workflow.await(pause(), run.decisions()::cancelRequested);
            if (!run.decisions().cancelRequested() && readmitted()) {
                return true;
            }
        }
        return false;
    }

    private Duration pause() {
        var now = RunRecord.now();
        var pause = Math.max(OFTEN.toMillis(), (now - beganAtMs) / RARER);
        return Duration.ofMillis(Math.min(pause, untilMs - now));
    }

    private boolean readmitted() {
        var back = observations.at(away()).stream()
                .filter(facts -> facts.reachable())
                .toList();
        back.forEach(facts -> run.steps().readmit(facts.host()));
        return !back.isEmpty();
    }

    private String names() {
        return away().stream().map(HostConfig::displayName).collect(Collectors.joining(", "));
    }

    private List<HostConfig> away() {
        return run.request().manifest().hosts().stream()
                // A host that was unreachable during planning has no steps. Only a new run can plan them.
                .filter(host -> !run.plan().quarantined().containsKey(host.displayName()))
                .filter(host -> run.steps().quarantined().containsKey(host.displayName())
                        && run.steps().quarantined().get(host.displayName()).kind() == FailureKind.HOST_UNREACHABLE)
                .toList();
    }
}
