package dev.kubeone.activities.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kubeone.workflows.payloads.NamedStore;
import io.temporal.api.common.v1.Payload;
import io.temporal.payload.context.WorkflowSerializationContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * Tests the payload store that clients and workers on different machines share, configured by environment variables.
 */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
class PayloadsInS3Test {
    private static final WorkflowSerializationContext DEMO =
            new WorkflowSerializationContext("default", "cluster/demo.example");
    private static final Payload PAYLOAD = Payload.newBuilder()
            .setData(ByteString.copyFromUtf8("marker".repeat(30_000)))
            .build();

    @TempDir
    Path folder;

    private S3Server server;

    @BeforeEach
    void start() throws Exception {
        server = new S3Server(Files.createDirectories(folder.resolve("store")));
        System.setProperty("aws.accessKeyId", S3Server.ID);
        System.setProperty("aws.secretAccessKey", S3Server.SECRET);
    }

    @AfterEach
    void stop() throws Exception {
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
        server.stop();
    }

    @Test
    void aWorkerReadsAClientsPayload() throws Exception {
        var key = Files.writeString(folder.resolve("key"), "QUJDREVGR0hJSktMTU5PUFFSU1RVVldYWVowMTIzNDU=\n");
        var environment = Map.of(
                "KUBEONE_PAYLOADS", "s3://" + S3Server.BUCKET + "/payloads",
                "KUBEONE_PAYLOADS_ENDPOINT", "http://127.0.0.1:" + server.port(),
                "KUBEONE_PAYLOADS_KEY", key.toString());
        var references = NamedStore.of(environment).withContext(DEMO).encode(List.of(PAYLOAD, PAYLOAD));
        assertThat(server.keys("payloads"))
                .singleElement()
                .asString()
                .matches("payloads/cluster%2Fdemo.example/\\p{XDigit}{64}");
        assertThat(NamedStore.of(environment).decode(references)).containsExactly(PAYLOAD, PAYLOAD);
    }

    @Test
    void aBucketWithoutAKeyIsRefusedByName() {
        assertThatThrownBy(() -> NamedStore.of(Map.of("KUBEONE_PAYLOADS", "s3://" + S3Server.BUCKET)))
                .hasMessageContaining("KUBEONE_PAYLOADS_KEY is not set");
    }
}
