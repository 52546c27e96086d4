package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.MachinesWorkflow;
import dev.kubeone.workflows.contract.RunExclusionActivities;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Async;
import io.temporal.workflow.Workflow;

/** Implements {@link MachinesWorkflow}. Activity failures are encoded with {@link FailureCodec}. */
public final class MachinesWorkflowImpl implements MachinesWorkflow {
    private static final String SUMMARY = "cluster: inspect machines";

    @Override
    public MachinesAnswer machines(MachinesRequest request) {
        try {
            if (request.change() != MachinesRequest.Change.NONE
                    && Workflow.getVersion("machine-changes-exclude-runs", Workflow.DEFAULT_VERSION, 1) == 1) {
                var exclusion = Workflow.newActivityStub(
                        RunExclusionActivities.class, StepOptions.observation("cluster: check for an active run"));
                WorkerLoss.survived(() -> Async.procedure(
                                exclusion::requireNoRunOnMachines,
                                request.manifest().name()))
                        .get();
            }
            return HostObservations.begin(SUMMARY, look -> Async.function(look::machines, request))
                    .get();
        } catch (ActivityFailure failed) {
            throw FailureCodec.encode(StepFailure.read(failed, "inspect the cluster's machines", ""), failed);
        }
    }
}
