package dev.kubeone.workflows.payloads;

import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * Removes payloads that no run needs. A run's payloads are written at or after its start, so anything older than a
 * workflow's oldest retained run can be deleted.
 */
public record UnneededPayloads(WorkflowClient client, PayloadStore store) {
    /** Allows for clock skew and for clients storing payloads before the run starts. */
    private static final Duration MARGIN = Duration.ofDays(1);

    /** @param now the current time; recently written payloads are always kept */
    public void remove(Instant now) {
        store.owners().stream()
                .filter(owner -> !owner.equals(LargePayloads.NOBODY))
                .forEach(owner -> remove(owner, now));
    }

    private void remove(String owner, Instant now) {
        var needed = oldestRun(owner).filter(now::isAfter).orElse(now).minus(MARGIN);
        store.of(owner).stream()
                .filter(kept -> kept.putAt().isBefore(needed))
                .forEach(kept -> store.remove(kept.key()));
    }

    private Optional<Instant> oldestRun(String workflow) {
        return client.listExecutions("WorkflowId = '" + workflow.replace("'", "\\'") + "'")
                .map(WorkflowExecutionMetadata::getStartTime)
                .min(Comparator.naturalOrder());
    }
}
