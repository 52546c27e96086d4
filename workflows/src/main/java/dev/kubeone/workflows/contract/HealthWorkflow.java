package dev.kubeone.workflows.contract;

import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.HealthRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Checks the health of a cluster without locking it. */
@WorkflowInterface
public interface HealthWorkflow {
    @WorkflowMethod
    ClusterHealth health(HealthRequest request);
}
