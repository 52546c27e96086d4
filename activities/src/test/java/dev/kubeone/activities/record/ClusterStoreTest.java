package dev.kubeone.activities.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.record.ClusterRecord;
import dev.kubeone.model.tracking.KnownCluster;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.transfer.stores.DirectoryStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterStoreTest {
    private static final KnownCluster KNOWN = KnownCluster.NONE.toBuilder()
            .record(ClusterRecord.of("planted-id", 1))
            .build();

    @TempDir
    private Path directory;

    @Test
    void onlyWorkersWithTheSameKeyAndQueueReadACluster() throws IOException {
        store("keys", "kubeone").write(ClusterStore.Kind.CLUSTER, "prod", KNOWN);

        assertThat(store("keys", "kubeone").read(ClusterStore.Kind.CLUSTER, "prod"))
                .contains(KNOWN);
        assertThat(store("keys", "kubeone-simulated").read(ClusterStore.Kind.CLUSTER, "prod"))
                .isEmpty();
        assertThat(store("other", "kubeone").read(ClusterStore.Kind.CLUSTER, "prod"))
                .isEmpty();
        assertThat(file()).content(StandardCharsets.ISO_8859_1).doesNotContain("planted-id");
    }

    @Test
    void aFileCannotBePassedOffAsThatOfAnotherCluster() throws IOException {
        var store = store("keys", "kubeone");
        store.write(ClusterStore.Kind.CLUSTER, "dev", KNOWN);
        Files.move(file(), file().resolveSibling("prod.cluster"));

        assertThatThrownBy(() -> store.read(ClusterStore.Kind.CLUSTER, "prod")).isInstanceOf(OperatorException.class);
    }

    @Test
    void aClusterOutlivesARotationOfTheWorkerKey() throws IOException {
        store("keys", "kubeone").write(ClusterStore.Kind.CLUSTER, "prod", KNOWN);
        var previous =
                Files.move(directory.resolve("keys/worker-key.json"), directory.resolve("keys/worker-key.old.json"));
        assertThat(store("keys", "kubeone").read(ClusterStore.Kind.CLUSTER, "prod"))
                .contains(KNOWN);

        store("keys", "kubeone").reencrypt();
        Files.delete(previous);

        assertThat(store("keys", "kubeone").read(ClusterStore.Kind.CLUSTER, "prod"))
                .contains(KNOWN);
    }

    private ClusterStore store(String keys, String queue) {
        return new ClusterStore(
                DirectoryStore.ofWorker(directory.resolve("store")), WorkerKey.in(directory.resolve(keys)), queue);
    }

    private Path file() throws IOException {
        try (var files = Files.walk(directory.resolve("store"))) {
            return files.filter(Files::isRegularFile).findFirst().orElseThrow();
        }
    }
}
