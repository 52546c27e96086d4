package dev.kubeone.activities.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.backup.EncryptedBackups;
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
        Files.createFile(
                Files.createDirectories(directory.resolve("snapshots/_backups")).resolve("demo"));

        assertThat(error(Duration.ofMinutes(1))).endsWith("demo is not a directory");
    }

    @Test
    void aStoreThatDoesNotRespondIsNotWaitedFor() throws Exception {
        var pipe = Files.createDirectories(directory.resolve("snapshots/_backups/demo"))
                .resolve("a.json");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        assertThat(error(Duration.ofSeconds(1))).isEqualTo("the store did not respond within 1 s");
    }

    private String error(Duration limit) throws InterruptedException {
        try (var check = new BackupCheck(EncryptedBackups.in(directory), "demo")) {
            return check.result(limit).error();
        }
    }
}
