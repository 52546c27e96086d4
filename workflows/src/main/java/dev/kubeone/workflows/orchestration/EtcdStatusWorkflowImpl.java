package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import dev.kubeone.workflows.contract.EtcdStatusWorkflow;
import io.temporal.workflow.Async;

/** Implements {@link EtcdStatusWorkflow}. */
public final class EtcdStatusWorkflowImpl implements EtcdStatusWorkflow {
    @Override
    public EtcdStatus status(EtcdStatusRequest request) {
        return EtcdCall.result("check etcd", etcd -> Async.function(etcd::observeEtcd, request));
    }
}
