package dev.kubeone.workflows.payloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kubeone.model.failure.OperatorException;
import io.temporal.api.common.v1.Payload;
import io.temporal.failure.ApplicationFailure;
import io.temporal.payload.codec.PayloadCodec;
import io.temporal.payload.context.ActivitySerializationContext;
import io.temporal.payload.context.WorkflowSerializationContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargePayloadsTest {
    private static final Payload PAYLOAD = Payload.newBuilder()
            .setData(ByteString.copyFromUtf8("large".repeat(30_000)))
            .build();

    @TempDir
    Path folder;

    @Test
    void theSamePayloadIsKeptOnceAndComesBack() {
        var references = workflow().encode(List.of(PAYLOAD, PAYLOAD));
        assertThat(references).hasSize(2).allMatch(PayloadReferences::isReference);
        assertThat(references.get(0)).isEqualTo(references.get(1));
        assertThat(StoredPayloads.in(folder).of("cluster/demo")).hasSize(1);
        assertThat(direct().decode(references)).containsExactly(PAYLOAD, PAYLOAD);
    }

    @Test
    void rejectsAPayloadModifiedInTheStore() throws IOException {
        var references = workflow().encode(List.of(PAYLOAD));
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, "something else");
            }
        }
        assertThatThrownBy(() -> workflow().decode(references))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("its content does not match its digest");
    }

    @Test
    void keepsSmallAndMarkedPayloadsAndDirectConversionsInline() {
        var inline = List.of(
                Payload.newBuilder().setData(ByteString.copyFromUtf8("small")).build(),
                PAYLOAD.toBuilder()
                        .putMetadata(LargePayloads.INLINE, ByteString.copyFromUtf8("true"))
                        .build());
        assertThat(workflow().encode(inline)).isEqualTo(inline);
        assertThat(direct().encode(List.of(PAYLOAD))).containsExactly(PAYLOAD);
        assertThat(StoredPayloads.in(folder).owners()).isEmpty();
    }

    /** Histories of stored data format 2 contain such references. */
    @Test
    void readsAReferenceInTheFormatOfExternalStorage() {
        var key = PayloadReferences.key("cluster/demo", PAYLOAD.toByteArray());
        StoredPayloads.in(folder).put(key, PAYLOAD.toByteArray());
        var reference = Payload.newBuilder()
                .putMetadata("encoding", ByteString.copyFromUtf8("json/protobuf"))
                .putMetadata("messageType", ByteString.copyFromUtf8("temporal.api.sdk.v1.ExternalStorageReference"))
                .setData(ByteString.copyFromUtf8("""
                        {"driverName": "kubeone", "claimData": {"sha256": "%s", "owner": "cluster/demo"}}
                        """.formatted(key.sha256())))
                .build();

        assertThat(direct().decode(List.of(reference))).containsExactly(PAYLOAD);
        assertThat(workflow().encode(List.of(PAYLOAD)).get(0).getMetadataMap()).isEqualTo(reference.getMetadataMap());
    }

    @Test
    void anActivityIsRetriedIfTheStoreIsUnavailable() throws IOException {
        var activity = LargePayloads.in(StoredPayloads.in(Files.createFile(folder.resolve("file"))))
                .withContext(
                        new ActivitySerializationContext("default", "cluster/demo", "Run", "Step", "queue", false));

        assertThatThrownBy(() -> activity.encode(List.of(PAYLOAD)))
                .hasMessageContaining("correct KUBEONE_PAYLOADS")
                .isInstanceOfSatisfying(
                        ApplicationFailure.class,
                        failure -> assertThat(failure)
                                .matches(LargePayloads::failed)
                                .matches(f -> !f.isNonRetryable()));
    }

    private PayloadCodec direct() {
        return LargePayloads.in(StoredPayloads.in(folder));
    }

    private PayloadCodec workflow() {
        return direct().withContext(new WorkflowSerializationContext("default", "cluster/demo"));
    }
}
