package dev.kubeone.workflows.payloads;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PayloadDirectoryTest extends PayloadStoreContract {
    @TempDir
    Path folder;

    @Override
    PayloadStore store() {
        return StoredPayloads.in(folder.resolve("payloads"));
    }

    @Test
    void onlyTheOwnerCanRead() throws IOException {
        store().put(new PayloadStore.Key("../../up", "cd".repeat(32)), new byte[1]);
        try (var files = Files.walk(folder.resolve("payloads"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .singleElement()
                    .satisfies(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .isEqualTo("rw-------"));
        }
    }

    @Test
    void keepsTheReleasedPaths() {
        store().put(new PayloadStore.Key("cluster/shop.example", "cd"), new byte[] {7});

        assertThat(folder.resolve("payloads/cluster%2Fshop%2Eexample/cd")).hasBinaryContent(new byte[] {7});
    }
}
