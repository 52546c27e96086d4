package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.workflows.contract.EtcdDefragmentWorkflow;
import io.temporal.workflow.Async;

/** Implements {@link EtcdDefragmentWorkflow}. */
public final class EtcdDefragmentWorkflowImpl implements EtcdDefragmentWorkflow {
    @Override
    public Defragmented defragment(DefragmentRequest request) {
        return EtcdCall.result("defragment etcd", etcd -> Async.function(etcd::defragmentEtcdMember, request));
    }
}
