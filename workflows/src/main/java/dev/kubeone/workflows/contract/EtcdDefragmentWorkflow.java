package dev.kubeone.workflows.contract;

import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmented;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Defragments one etcd member. */
@WorkflowInterface
public interface EtcdDefragmentWorkflow {
    @WorkflowMethod
    Defragmented defragment(DefragmentRequest request);
}
