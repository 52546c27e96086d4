package dev.kubeone.activities.record;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.record.RunLock;
import dev.kubeone.model.tracking.LockClaim;
import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.model.tracking.LookupRequest;
import dev.kubeone.model.tracking.RecordRequest;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.RecordActivities;
import dev.kubeone.workflows.trust.RunStart;
import io.temporal.activity.Activity;
import java.util.function.Supplier;

/**
 * Implements {@link RecordActivities}.
 *
 * @param machine the name under which other operators find this worker
 */
public record RecordActivitiesImpl(RunLocks locks, KnownClusters clusters, RecordWriter writer, String machine)
        implements RecordActivities {
    @Override
    public boolean lockCluster(RecordRequest request) {
        var claim = request.claim();
        var info = Activity.getExecutionContext().getInfo();
        var holder = new RunLock.Holder(
                claim.run(),
                info.getWorkflowRunId(),
                claim.kind().verb(),
                request.requester().by(),
                machine,
                info.getScheduledTimestamp());
        return encoded(() -> locks.take(claim, holder, request.plan()));
    }

    /** The manifest is read from the run's first event, so that the history has it only once. */
    @Override
    public void writeRecord(RecordRequest request) {
        var context = Activity.getExecutionContext();
        var run = RunStart.read(
                        context.getWorkflowClient(),
                        context.getInfo().getWorkflowId(),
                        context.getInfo().getWorkflowRunId())
                .input(RunRequest.class)
                .from(null);
        encoded(() -> locks.guarding(request.claim(), () -> {
            writer.write(request, run);
            return run;
        }));
    }

    @Override
    public void unlockCluster(LockClaim claim) {
        locks.release(claim);
    }

    @Override
    public LookupAnswer lookUpCluster(LookupRequest request) {
        try {
            return clusters.lookUp(request);
        } catch (OperatorException e) {
            var failure = e.failure();
            throw FailureCodec.encodeFinal(new Failure(
                    failure.kind(),
                    failure.what(),
                    failure.where(),
                    failure.why(),
                    failure.next() + "; or pass the manifest with -m FILE"));
        }
    }

    private static <R> R encoded(Supplier<R> work) {
        try {
            return work.get();
        } catch (OperatorException e) {
            throw FailureCodec.encode(e.failure(), e);
        }
    }
}
