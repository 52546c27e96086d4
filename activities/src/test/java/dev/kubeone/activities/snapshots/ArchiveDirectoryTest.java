package dev.kubeone.activities.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.transfer.stores.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveDirectoryTest extends BackupStoreContract {

    @TempDir
    private Path directory;

    @Override
    ArchiveFiles files() {
        return new ArchiveFiles(DirectoryStore.ofWorker(directory));
    }

    @Test
    void reportsAnUnusableDirectoryWithPathAndAdvice() throws IOException {
        Files.writeString(directory.resolve("_backups/other"), "a file");

        assertThatThrownBy(() -> files().write("other", "file", sink -> sink.write(1)))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(directory.resolve("_backups/other").toString())
                .hasMessageContaining("check the disk and the permissions");
    }

    @Test
    void aNameCannotLeadOutOfTheStore() {
        assertThat(files().place("../../etc", "../x")).doesNotContain("/../").doesNotContain("/etc");
    }

    @Test
    void aWriteRemovesOnlyAbandonedPartialFilesAndIsPrivate() throws IOException {
        var abandoned = Files.createFile(directory.resolve("_backups/demo/old.part"));
        Files.setLastModifiedTime(abandoned, FileTime.fromMillis(1000));
        var active = Files.createFile(directory.resolve("_backups/demo/new.part"));

        files().write("demo", "file", sink -> sink.write(1));

        assertThat(abandoned).doesNotExist();
        assertThat(active).exists();
        assertThat(Files.getPosixFilePermissions(Path.of(files().place("demo", "file"))))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
}
