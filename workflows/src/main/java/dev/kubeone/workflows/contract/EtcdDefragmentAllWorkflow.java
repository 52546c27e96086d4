package dev.kubeone.workflows.contract;

import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmentation;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Defragments the healthy etcd members one at a time, the leader last. */
@WorkflowInterface
public interface EtcdDefragmentAllWorkflow {

    /** The name of the query {@link #progress}. */
    String PROGRESS = "progress";

    /** Stops at the first failure. */
    @WorkflowMethod
    Defragmentation defragment(DefragmentRequest request);

    @QueryMethod(name = PROGRESS)
    Defragmentation progress();
}
