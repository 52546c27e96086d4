package dev.kubeone.activities.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.snapshots.SnapshotStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotDirectoryTest extends SnapshotStoreContract {
    @TempDir
    private Path folder;

    @Override
    SnapshotStore store() {
        return StoredSnapshots.in(folder.resolve("snapshots"));
    }

    @Override
    List<String> files(String cluster) throws IOException {
        try (var files = Files.list(folder.resolve("snapshots").resolve(cluster))) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Test
    void onlyTheWorkerCanReadSnapshots() throws Exception {
        store().keep(snapshot("a", digest(CONTENT)), sink -> sink.write(CONTENT));

        try (var files = Files.walk(folder.resolve("snapshots"))) {
            assertThat(files)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .isEqualTo(Files.isDirectory(file) ? "rwx------" : "rw-------"));
        }
    }

    @Test
    void reportsAnUnusableDirectoryWithPathAndAdvice() throws Exception {
        Files.writeString(folder.resolve("snapshots"), "a file");

        assertThatThrownBy(() -> store().keep(snapshot("a", digest(CONTENT)), sink -> sink.write(CONTENT)))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(folder.resolve("snapshots").toString())
                .hasMessageContaining("check the disk and the permissions");
    }

    @Test
    void aSnapshotThatIsDamagedOnDiskIsNotListed() {
        assertThatThrownBy(() -> store().keep(snapshot("a", digest(CONTENT)), sink -> {
                    sink.write(CONTENT);
                    Files.writeString(
                            folder.resolve("snapshots/demo")
                                    .resolve(files("demo").get(0)),
                            "damaged");
                }))
                .hasMessageContaining("its digest is");

        assertThat(store().list("demo")).isEmpty();
    }

    @Test
    void removesOnlyTheLeftoversOfDeadWorkers() throws Exception {
        store().keep(snapshot("prod.db-1", digest(CONTENT)), sink -> sink.write(CONTENT));
        for (var name : List.of("a.db.part", ".1.part", "orphan.db", "notes.txt")) {
            Files.createFile(folder.resolve("snapshots/demo").resolve(name));
        }

        store().keep(snapshot("b", digest(CONTENT)), sink -> sink.write(CONTENT));

        assertThat(files("demo"))
                .containsExactlyInAnyOrder("prod.db-1.db", "prod.db-1.json", "b.db", "b.json", "notes.txt");
    }
}
