package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.MachinesWorkflow;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Async;

/** Implements {@link MachinesWorkflow}. Activity failures are encoded with {@link FailureCodec}. */
public final class MachinesWorkflowImpl implements MachinesWorkflow {
    private static final String SUMMARY = "cluster: inspect machines";

    @Override
    public MachinesAnswer machines(MachinesRequest request) {
        try {
            return HostObservations.begin(SUMMARY, look -> Async.function(look::machines, request))
                    .get();
        } catch (ActivityFailure failed) {
            throw FailureCodec.encode(StepFailure.read(failed, "inspect the cluster's machines", ""), failed);
        }
    }
}
