package dev.kubeone.workflows.contract;

import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.etcd.Disarmed;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Disarms etcd alarms. */
@WorkflowInterface
public interface EtcdDisarmWorkflow {
    @WorkflowMethod
    Disarmed disarm(DisarmRequest request);
}
