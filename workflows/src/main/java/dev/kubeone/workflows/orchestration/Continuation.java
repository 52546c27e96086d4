package dev.kubeone.workflows.orchestration;

import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunAttributes;
import dev.kubeone.workflows.contract.StartCommand;
import io.temporal.workflow.ContinueAsNewOptions;
import io.temporal.workflow.Workflow;

/**
 * Continues a run as new before its history exceeds the server's limits. The run keeps its workflow ID, and therefore
 * its lock, as well as its approval and its job IDs on hosts.
 */
final class Continuation {
    /** Prevents a history that is large from its first event from continuing as new indefinitely. */
    private static final int LEAST_EVENTS = 50;

    private final RunRecord run;
    private final Notifier notifier;

    /** False for histories of older versions, which never continue as new. */
    private final boolean known = Workflow.getVersion("long-runs-continue-as-new", Workflow.DEFAULT_VERSION, 1) == 1;

    Continuation(RunRecord run, Notifier notifier) {
        this.run = run;
        this.notifier = notifier;
    }

    /** Returns whether to stop starting steps in order to reach a safe point. Has no side effects. */
    boolean due() {
        var history = Workflow.getInfo();
        return known
                && history.isContinueAsNewSuggested()
                && history.getHistoryLength() >= LEAST_EVENTS
                && !run.decisions().cancelRequested();
    }

    /** Call only when no activity is running. Does not return if the run continues as new. */
    void safePoint() {
        if (due()) {
            notifier.awaitSent();
            // The run may have been cancelled in the meantime.
            if (due()) {
                Workflow.continueAsNew(options(), run.request().from(run.carryOn(notifier.notified())));
            }
        }
    }

    private ContinueAsNewOptions options() {
        var memo = RunAttributes.memo(
                run.kind(), run.request().manifest(), run.request().requestedBy());
        var summary = Workflow.getMemo(RunAttributes.SUMMARY, String.class);
        if (summary != null) {
            memo.put(RunAttributes.SUMMARY, summary);
        }
        var command = Workflow.getMemo(StartCommand.MEMO, StartCommand.class);
        if (command != null) {
            memo.put(StartCommand.MEMO, command);
        }
        memo.put(RunAttributes.STARTED, run.startedAtMs());
        return ContinueAsNewOptions.newBuilder()
                .setMemo(memo)
                .setWorkflowTaskTimeout(Names.WORKFLOW_TASK_TIMEOUT)
                .build();
    }
}
