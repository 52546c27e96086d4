package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.etcd.Disarmed;
import dev.kubeone.workflows.contract.EtcdDisarmWorkflow;
import io.temporal.workflow.Async;

/** Implements {@link EtcdDisarmWorkflow}. */
public final class EtcdDisarmWorkflowImpl implements EtcdDisarmWorkflow {
    @Override
    public Disarmed disarm(DisarmRequest request) {
        return EtcdCall.result("disarm etcd alarms", etcd -> Async.function(etcd::disarmEtcdAlarms, request));
    }
}
