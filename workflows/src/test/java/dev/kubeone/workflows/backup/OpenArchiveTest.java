package dev.kubeone.workflows.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.sealing.age.AgeInput;
import dev.kubeone.sealing.age.AgeKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OpenArchiveTest {
    private static final String MANIFEST = """
            features:
              encryptionProviders:
                enable: %s
              cisHardening:
                enable: false
            """;

    @Test
    void theManifestOfABackupNeverDecrypts() throws IOException {
        assertThat(stored(MANIFEST.formatted(false))).isEqualTo("features:\n  cisHardening:\n    enable: false\n");
        assertThat(stored(MANIFEST.formatted(true))).isEqualTo(MANIFEST.formatted(true));
    }

    private static String stored(String manifest) throws IOException {
        var key = AgeKey.generate();
        var file = new ByteArrayOutputStream();
        var backup = Backup.ofSnapshot("demo", "first", "manual").sha256("0").build();
        var archive = new BackupArchive(backup, List.of(key.recipient()), file);
        archive.begin(manifest, Map.of());
        archive.finish();
        var plain = AgeInput.open(new ByteArrayInputStream(file.toByteArray()), List.of(key));
        return new OpenArchive(plain, "first").manifest();
    }
}
