package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.workflows.contract.EtcdDefragmentWorkflow;
import io.temporal.workflow.Async;
import io.temporal.workflow.Workflow;

/** Implements {@link EtcdDefragmentWorkflow}. */
public final class EtcdDefragmentWorkflowImpl implements EtcdDefragmentWorkflow {
    @Override
    public Defragmented defragment(DefragmentRequest request) {
        // In histories of older versions, only the client has checked this.
        if (Workflow.getVersion("defragmentation-excludes-runs", Workflow.DEFAULT_VERSION, 1) == 1) {
            EtcdCall.requireNoActiveRun(request.manifest().name());
        }
        return EtcdCall.result("defragment etcd", etcd -> Async.function(etcd::defragmentEtcdMember, request));
    }
}
