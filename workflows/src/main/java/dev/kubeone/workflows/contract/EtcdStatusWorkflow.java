package dev.kubeone.workflows.contract;

import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Reports the state of a cluster's etcd members without locking the cluster. */
@WorkflowInterface
public interface EtcdStatusWorkflow {
    @WorkflowMethod
    EtcdStatus status(EtcdStatusRequest request);
}
