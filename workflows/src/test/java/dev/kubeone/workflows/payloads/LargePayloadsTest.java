package dev.kubeone.workflows.payloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kubeone.model.failure.OperatorException;
import io.temporal.api.common.v1.Payload;
import io.temporal.payload.storage.StorageDriver;
import io.temporal.payload.storage.StorageDriverRetrieveContext;
import io.temporal.payload.storage.StorageDriverStoreContext;
import io.temporal.payload.storage.StorageDriverTargetInfo;
import io.temporal.payload.storage.StorageDriverWorkflowInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargePayloadsTest {
    private static final Payload PAYLOAD = Payload.newBuilder()
            .setData(ByteString.copyFromUtf8("large".repeat(1000)))
            .build();
    private static final StorageDriverStoreContext DEMO = new StorageDriverStoreContext() {
        @Override
        public StorageDriverTargetInfo getTarget() {
            return new StorageDriverWorkflowInfo("default", "cluster/demo", null, null);
        }
    };
    private static final StorageDriverRetrieveContext ANY = new StorageDriverRetrieveContext() {};

    @TempDir
    Path folder;

    @Test
    void theSamePayloadIsKeptOnceAndComesBack() {
        var claims = driver().store(DEMO, List.of(PAYLOAD, PAYLOAD)).join();
        assertThat(claims).hasSize(2);
        assertThat(claims.get(0)).isEqualTo(claims.get(1));
        assertThat(new PayloadDirectory(folder).of("cluster/demo")).hasSize(1);
        assertThat(driver().retrieve(ANY, claims).join()).containsExactly(PAYLOAD, PAYLOAD);
    }

    @Test
    void rejectsAPayloadModifiedInTheStore() throws IOException {
        var claims = driver().store(DEMO, List.of(PAYLOAD)).join();
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                Files.writeString(file, "something else");
            }
        }
        assertThatThrownBy(() -> driver().retrieve(ANY, claims))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("its content does not match its digest");
    }

    private StorageDriver driver() {
        return LargePayloads.in(new PayloadDirectory(folder)).getDrivers().get(0);
    }
}
