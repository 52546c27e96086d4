package dev.kubeone.client.run;

/**
 * Identifies one run of a workflow.
 *
 * @param runId the run ID, or "" for the latest run
 */
public record RunReference(String workflowId, String runId) {}
