package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunAttributes;
import io.temporal.api.enums.v1.ParentClosePolicy;
import io.temporal.workflow.ChildWorkflowCancellationType;
import io.temporal.workflow.ChildWorkflowOptions;
import io.temporal.workflow.Workflow;

/** The options of a run that a schedule or a rollout starts. */
final class ChildRuns {
    private ChildRuns() {}

    static ChildWorkflowOptions.Builder options(RunKind kind, RunRequest run, String summary) {
        var memo = RunAttributes.memo(kind, run.manifest(), run.requestedBy());
        memo.put(RunAttributes.SUMMARY, summary);
        var options = ChildWorkflowOptions.newBuilder()
                .setWorkflowId(Names.clusterWorkflow(run.manifest().name()))
                .setWorkflowTaskTimeout(Names.WORKFLOW_TASK_TIMEOUT)
                // The end of the parent must not stop a run that is changing hosts.
                .setParentClosePolicy(ParentClosePolicy.PARENT_CLOSE_POLICY_ABANDON)
                .setCancellationType(ChildWorkflowCancellationType.ABANDON)
                .setStaticSummary(summary)
                .setMemo(memo);
        // Set search attributes only if the parent has them; otherwise, the server would reject them.
        return Workflow.getTypedSearchAttributes().containsKey(RunAttributes.CLUSTER)
                ? options.setTypedSearchAttributes(RunAttributes.atStart(kind, run.manifest()))
                : options;
    }
}
