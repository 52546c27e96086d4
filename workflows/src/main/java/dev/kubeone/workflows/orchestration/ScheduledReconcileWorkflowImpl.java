package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.MaintenanceWindow;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.OutdatedSchedule;
import dev.kubeone.workflows.contract.RunContracts.PatchWorkflow;
import dev.kubeone.workflows.contract.RunContracts.ReconcileWorkflow;
import dev.kubeone.workflows.contract.RunEnd;
import dev.kubeone.workflows.contract.RunSummary;
import dev.kubeone.workflows.contract.ScheduledReconcileWorkflow;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.failure.ChildWorkflowFailure;
import io.temporal.workflow.Workflow;
import java.time.Instant;
import java.util.Locale;
import java.util.TreeSet;

/** Implements {@link ScheduledReconcileWorkflow}. */
public final class ScheduledReconcileWorkflowImpl implements ScheduledReconcileWorkflow {
    @Override
    public String fire(ScheduledRequest request) {
        refuseIfOutdated(request.run().manifest().name());
        var options = request.run().options();
        var run = options.awaitReplacement()
                ? request.run().with(options.withFix(new TreeSet<>()))
                : withinWindows(request.run());
        try {
            var outcome = outcome(Workflow.newChildWorkflowStub(
                            ReconcileWorkflow.class,
                            ChildRuns.options(RunKind.RECONCILE, run, request.summary())
                                    .build())
                    .reconcile(run));
            var opensAtMs = run.options().reportUntilMs();
            return outcome
                    + (opensAtMs == 0 ? "" : "; drift repair is deferred until " + Instant.ofEpochMilli(opensAtMs))
                    + (request.patches() && !options.awaitReplacement()
                            ? "; " + patch(request.patch(Workflow.currentTimeMillis()))
                            : "");
        } catch (ChildWorkflowFailure e) {
            if (e.getCause() instanceof WorkflowExecutionAlreadyStarted) {
                return "not started: " + request.run().manifest().name() + " is locked by another run";
            }
            var locked = RunEnd.status(e)
                    .filter(status -> status.state() == RunState.REFUSED)
                    .map(RunStatus::failure)
                    .filter(failure -> failure.kind() == FailureKind.HELD_BY_ANOTHER_RUN);
            if (locked.isPresent()) {
                return "not started: " + locked.get().why();
            }
            // Fail like the child run, so that lists and alerts also show the failure for the firing.
            throw RunEnd.status(e).<RuntimeException>map(RunEnd::failure).orElse(e);
        }
    }

    /** A run that starts outside the maintenance windows would lock the cluster until the next one. */
    private static String patch(RunRequest run) {
        var opensAtMs = opensAtMs(run);
        if (opensAtMs > Workflow.currentTimeMillis()) {
            return "patching is deferred until " + Instant.ofEpochMilli(opensAtMs);
        }
        var options = ChildRuns.options(RunKind.PATCH, run, RunSummary.line(RunKind.PATCH, run))
                .build();
        return "patch: "
                + outcome(Workflow.newChildWorkflowStub(PatchWorkflow.class, options)
                        .patch(run));
    }

    private static String outcome(RunStatus status) {
        return status.failure() == null
                ? status.state().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                : status.failure().sentence();
    }

    /** Recorded in the history, because time zone rules can differ between worker builds. */
    private static long opensAtMs(RunRequest run) {
        var now = Workflow.currentTimeMillis();
        return Workflow.sideEffect(
                Long.class,
                () -> MaintenanceWindow.earliest(run.manifest().upgrade().windows(), now));
    }

    /**
     * The run checks again under the cluster's lock; stopping here keeps an outdated manifest out of the cluster's
     * history. A run that still locks the cluster may yet update the schedule, so that is not a failure.
     */
    private static void refuseIfOutdated(String cluster) {
        var reason = Workflow.getMemo(OutdatedSchedule.MEMO, String.class);
        if (reason != null && !ClusterSchedule.clusterLocked()) {
            throw FailureCodec.encodeFinal(OutdatedSchedule.failure(cluster, reason.toString()));
        }
    }

    /** Outside the manifest's maintenance windows, drift is reported but not repaired. */
    private static RunRequest withinWindows(RunRequest run) {
        var windows = run.manifest().upgrade().windows();
        if (windows.isEmpty() || run.options().fix().isEmpty()) {
            return run;
        }
        var opensAtMs = opensAtMs(run);
        return opensAtMs <= Workflow.currentTimeMillis()
                ? run
                : run.with(run.options().reportingUntil(opensAtMs));
    }
}
