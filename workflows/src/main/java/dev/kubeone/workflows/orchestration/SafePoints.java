package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.manifest.MaintenanceWindow;
import dev.kubeone.model.plan.ApproveEach;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.run.RunState;
import io.temporal.workflow.Workflow;
import java.time.Duration;

/** Blocks a run between stages until the next stage is approved, if required, and a maintenance window is open. */
record SafePoints(RunRecord run, Runnable publish, Continuation continuation) {
    /**
     * Returns true when the stage can start, or false if the run is cancelled. The stage at this index may change in
     * the meantime, because batches that have not started can be regrouped.
     */
    boolean passed(int n) {
        while (!run.decisions().cancelRequested()) {
            continuation.safePoint();
            var next = run.plan().stages().get(n);
            if (mustBeApproved(next)) {
                run.awaitApprovalOf(next);
                publish.run();
                Workflow.await(() -> run.decisions().cancelRequested() || !mustBeApproved(next) || !next.equals(at(n)));
                run.phase().enter(RunState.RUNNING, "");
                continue;
            }
            var opensAtMs = opensAtMs(next);
            if (opensAtMs <= RunRecord.now()) {
                run.phase().enter(RunState.RUNNING, "");
                return true;
            }
            run.awaitWindow(next, opensAtMs);
            publish.run();
            Workflow.await(Duration.ofMillis(opensAtMs - RunRecord.now()), run.decisions()::cancelRequested);
        }
        return false;
    }

    private Stage at(int n) {
        return run.plan().stages().get(n);
    }

    private boolean mustBeApproved(Stage stage) {
        return run.request().options().approveEach().stream().anyMatch(each -> asks(each, stage))
                && !run.decisions().approved(stage);
    }

    private static boolean asks(ApproveEach each, Stage stage) {
        return switch (stage.part().kind()) {
            case CONTROL_PLANE -> each == ApproveEach.CONTROL_PLANE;
            case BATCH -> each == ApproveEach.BATCH;
            case OTHER, GATE -> false;
        };
    }

    /**
     * Returns the stage's earliest start time in epoch milliseconds. The result is recorded in the history, because
     * time zone rules can differ between worker builds.
     */
    private long opensAtMs(Stage stage) {
        var windows = run.request().manifest().upgrade().windows();
        var now = RunRecord.now();
        return windows.isEmpty() || !stage.part().disturbs()
                ? now
                : Workflow.sideEffect(Long.class, () -> MaintenanceWindow.earliest(windows, now));
    }
}
