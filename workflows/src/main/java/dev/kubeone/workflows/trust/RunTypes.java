package dev.kubeone.workflows.trust;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.workflows.contract.Names;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/** Workflow types that are started with a {@link dev.kubeone.model.messages.RunRequest}. */
final class RunTypes {
    static final Set<String> TYPES =
            Arrays.stream(RunKind.values()).map(Names::workflowType).collect(Collectors.toUnmodifiableSet());

    /** The type of a schedule's firings, which start a run. */
    static final String SCHEDULED = "ScheduledReconcileWorkflow";

    private RunTypes() {}
}
