package dev.kubeone.workflows.payloads;

import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.common.converter.DataConverter;
import io.temporal.failure.ApplicationFailure;
import io.temporal.payload.codec.PayloadCodec;
import io.temporal.payload.context.ActivitySerializationContext;
import io.temporal.payload.context.HasWorkflowSerializationContext;
import io.temporal.payload.context.SerializationContext;
import io.temporal.workflow.Functions.Func;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Offloads payloads that are too large for a history. Only payloads that the SDK converts for a workflow are offloaded.
 * Direct calls of the converter, for signatures and schedules, return the original bytes.
 */
public final class LargePayloads implements PayloadCodec {
    /** The metadata key of payloads that are never offloaded, such as responses that are polled every second. */
    public static final String INLINE = "inline";

    /** A history is limited to 50 MB, so payloads above this size are offloaded. */
    public static final int LARGE = 128 * 1024;

    /** Temporal limits payloads to 2 MB, and schedules cannot refer to a store. */
    public static final int MOST_INLINE = 1_900_000;

    /** The owner of stored payloads whose workflow is unknown. */
    static final String NOBODY = "nobody";

    private static final String FAILURE = "ExternalStorageTaskFailure";

    private final PayloadStore store;
    private final int threshold;
    private final @Nullable SerializationContext context;

    private LargePayloads(PayloadStore store, int threshold, @Nullable SerializationContext context) {
        this.store = store;
        this.threshold = threshold;
        this.context = context;
    }

    /** Offloads large payloads to the given store. */
    public static LargePayloads in(PayloadStore store) {
        return new LargePayloads(store, LARGE, null);
    }

    /** Offloads nothing, and rejects payloads above the server's limit with a clear error. */
    public static LargePayloads nowhere() {
        return new LargePayloads(new NoPayloadStore(), MOST_INLINE, null);
    }

    /** Resolves references to offloaded payloads, for callers that need the original bytes. */
    public static Payloads resolved(Payloads payloads, DataConverter converter) {
        return converter instanceof PayloadCodec codec
                ? Payloads.newBuilder()
                        .addAllPayloads(codec.decode(payloads.getPayloadsList()))
                        .build()
                : payloads;
    }

    /** Returns whether an activity failed to retrieve its input or to store its result. */
    public static boolean failed(ApplicationFailure failure) {
        return FAILURE.equals(failure.getType());
    }

    public PayloadStore store() {
        return store;
    }

    @Override
    public PayloadCodec withContext(SerializationContext context) {
        return new LargePayloads(store, threshold, context);
    }

    @Override
    public List<Payload> encode(List<Payload> payloads) {
        if (!(context instanceof HasWorkflowSerializationContext workflow) || workflow.getWorkflowId() == null) {
            return payloads;
        }
        return payloads.stream()
                .map(payload -> payload.getSerializedSize() < threshold || payload.containsMetadata(INLINE)
                        ? payload
                        : usingStore(() -> offload(workflow.getWorkflowId(), payload)))
                .toList();
    }

    @Override
    public List<Payload> decode(List<Payload> payloads) {
        return payloads.stream()
                .map(payload -> PayloadReferences.isReference(payload)
                        ? usingStore(() -> PayloadReferences.resolve(payload, store))
                        : payload)
                .toList();
    }

    private Payload offload(String owner, Payload payload) {
        var bytes = payload.toByteArray();
        var key = PayloadReferences.key(owner, bytes);
        // A replay discards the payloads that it converts.
        if (!WorkflowUnsafe.isWorkflowThread() || !WorkflowUnsafe.isReplaying()) {
            store.put(key, bytes);
        }
        return PayloadReferences.to(key, bytes.length);
    }

    private Payload usingStore(Func<Payload> work) {
        var inWorkflow = WorkflowUnsafe.isWorkflowThread();
        try {
            return inWorkflow ? WorkflowUnsafe.deadlockDetectorOff(work) : work.apply();
        } catch (RuntimeException e) {
            if (inWorkflow) {
                throw new StoreUnavailable(e);
            }
            if (context instanceof ActivitySerializationContext) {
                throw ApplicationFailure.newFailure(e.getMessage(), FAILURE);
            }
            throw e;
        }
    }

    /**
     * Fails the workflow task, which the server retries. Workflow code could catch an exception, and would then depend
     * on the state of the store and not be deterministic.
     */
    private static final class StoreUnavailable extends Error {
        StoreUnavailable(RuntimeException cause) {
            super(cause.getMessage(), cause);
        }
    }
}
