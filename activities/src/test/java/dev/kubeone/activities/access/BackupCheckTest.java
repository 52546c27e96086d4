package dev.kubeone.activities.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.snapshots.StoredSnapshots;
import dev.kubeone.steps.snapshots.BareSnapshots;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupCheckTest {

    @TempDir
    private Path directory;

    @Test
    void anUnusableStoreIsReportedAsUnknown() throws Exception {
        Files.createFile(directory.resolve("demo"));

        assertThat(error(Duration.ofMinutes(1))).endsWith("demo is not a directory");
    }

    @Test
    void aStoreThatDoesNotRespondIsNotWaitedFor() throws Exception {
        var pipe = Files.createDirectory(directory.resolve("demo")).resolve("a.json");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        assertThat(error(Duration.ofSeconds(1))).isEqualTo("the store did not respond within 1 s");
    }

    private String error(Duration limit) throws InterruptedException {
        try (var check = new BackupCheck(new BareSnapshots(StoredSnapshots.in(directory)), "demo")) {
            return check.result(limit).error();
        }
    }
}
