package dev.kubeone.workflows.connection;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.google.protobuf.ByteString;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.stored.StoredJson;
import dev.kubeone.workflows.payloads.LargePayloads;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.failure.v1.Failure;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.common.converter.FailureConverter;
import io.temporal.common.converter.JacksonJsonPayloadConverter;
import io.temporal.failure.DefaultFailureConverter;
import io.temporal.internal.worker.WorkflowExecutionException;
import io.temporal.workflow.Functions.Func;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Serializes records into workflow histories as plain JSON. Unknown fields are ignored, so that fields can be added
 * while runs are open. Records without components (markers such as {@code none: {}}) are written as empty objects.
 *
 * <p>Histories have size limits, and most host fields are empty. Empty strings and collections, 0 and false are
 * therefore omitted when writing and restored when reading.
 */
public final class WorkflowJson {
    private static final List<Class<?>> MAY_BE_EMPTY = List.of(String.class, List.class, Set.class, Map.class);
    private static final List<Class<?>> PRIMITIVES = List.of(boolean.class, int.class, long.class);

    /** Shared, because a mapper inspects each record type at its first use. */
    private static final ObjectMapper MAPPER = mapper();

    private WorkflowJson() {}

    public static DataConverter dataConverter() {
        return DefaultDataConverter.newDefaultInstance()
                .withPayloadConverterOverrides(new Records(MAPPER))
                .withFailureConverter(new RejectionConverter());
    }

    /**
     * Marks status responses, which are polled every second, so that they are never offloaded to the payload store.
     * Disables the deadlock detector while a workflow thread converts a record, because large records take time.
     */
    private static final class Records extends JacksonJsonPayloadConverter {
        private static final ByteString YES = ByteString.copyFromUtf8("true");

        Records(ObjectMapper mapper) {
            super(mapper);
        }

        @Override
        public Optional<Payload> toData(Object value) {
            var payload = undisturbed(() -> super.toData(value));
            return value instanceof RunStatus
                    ? payload.map(data -> Compression.ifTooLarge(data).toBuilder()
                            .putMetadata(LargePayloads.INLINE, YES)
                            .build())
                    : payload;
        }

        @Override
        public <T> T fromData(Payload content, Class<T> type, Type generic) {
            return undisturbed(() -> super.fromData(Compression.undone(content), type, generic));
        }

        private static <T> T undisturbed(Func<T> work) {
            return WorkflowUnsafe.isWorkflowThread() ? WorkflowUnsafe.deadlockDetectorOff(work) : work.apply();
        }
    }

    private static ObjectMapper mapper() {
        var plain = plain();
        return plain.copy().registerModule(ShortForms.module(plain));
    }

    private static ObjectMapper plain() {
        var mapper = JacksonJsonPayloadConverter.newDefaultObjectMapper()
                .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .setDefaultPropertyInclusion(Include.NON_NULL)
                .registerModule(new StoredJson());
        MAY_BE_EMPTY.forEach(type -> mapper.configOverride(type)
                .setInclude(JsonInclude.Value.construct(Include.NON_EMPTY, Include.ALWAYS))
                .setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)));
        PRIMITIVES.forEach(
                type -> mapper.configOverride(type).setInclude(JsonInclude.Value.construct(Include.NON_DEFAULT, null)));
        return mapper;
    }

    /**
     * Keeps the type and details of the failure with which a validator rejects an update, because the client's exit code
     * depends on them. SDK 1.38.0 wraps that failure in an internal exception and would send only its message.
     */
    static final class RejectionConverter implements FailureConverter {
        private final FailureConverter standard = new DefaultFailureConverter();

        @Override
        public RuntimeException failureToException(Failure failure, DataConverter converter) {
            return standard.failureToException(failure, converter);
        }

        @Override
        public Failure exceptionToFailure(Throwable thrown, DataConverter converter) {
            return thrown instanceof WorkflowExecutionException wrapper
                    ? wrapper.getFailure()
                    : standard.exceptionToFailure(thrown, converter);
        }
    }
}
