package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.workflows.contract.HealthWorkflow;
import io.temporal.workflow.Async;

/** Implements {@link HealthWorkflow}. */
public final class HealthWorkflowImpl implements HealthWorkflow {
    @Override
    public ClusterHealth health(HealthRequest request) {
        return AccessCall.result("check health", access -> Async.function(access::observeHealth, request));
    }
}
