package dev.kubeone.client.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.digest.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotFileTest {
    @TempDir
    private Path folder;

    private static byte[] snapshot() {
        var database = ByteBuffer.allocate(2 << 20)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(16, 0xED0CDAED)
                .array();
        return ByteBuffer.allocate(database.length + 32)
                .put(database)
                .put(Sha256.create().digest(database))
                .array();
    }

    private Path file(byte[] content) throws IOException {
        return Files.write(folder.resolve("backup"), content);
    }

    @Test
    void aSnapshotIsNamedAfterItsDigest() throws IOException {
        assertThat(SnapshotFile.verified(file(snapshot())).orElseThrow().name())
                .isEqualTo("imported-" + Sha256.hex(snapshot()).substring(0, 12));
    }

    @Test
    void aDamagedOneIsRefused() {
        var flipped = snapshot();
        flipped[5000] ^= 1;

        assertThatThrownBy(() -> SnapshotFile.verified(file(flipped))).hasMessageContaining("checksum does not match");
        assertThatThrownBy(() -> SnapshotFile.verified(file(Arrays.copyOf(snapshot(), 8192))))
                .hasMessageContaining("truncated, or is a copy of member/snap/db");
    }

    @ParameterizedTest
    @CsvSource({
        "1f8b0800,compressed with gzip",
        "504b0304,a ZIP archive",
        "6b696e64,neither a backup archive nor an etcd snapshot",
        "00000000000000000400000000000000edda0ced,an etcd snapshot"
    })
    void otherFilesThanArchivesAreCalledWhatTheyAre(String start, String name) throws IOException {
        var archive = new ArchiveFile(
                file(HexFormat.of().parseHex(start)), new BackupKeyFile(folder.resolve("no.key"), false));

        assertThatThrownBy(archive::backup).hasMessageContaining("the file is " + name);
    }
}
