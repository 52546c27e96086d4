package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.messages.FileBundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddonBundlesTest {
    /** A path that exceeds the name field of a tar header. */
    private static final String LONG = "a-rather-long-name-of-a-folder/".repeat(4) + "network.yaml";

    @TempDir
    private Path folder;

    private FileBundle packed(String... names) throws Exception {
        for (var name : names) {
            var file = folder.resolve("in").resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: '" + name + "'}\n");
        }
        var tar = new ProcessBuilder("tar", "--format=pax", "-czf", "a.tgz", "-C", "in", ".")
                .directory(folder.toFile())
                .inheritIO()
                .start();
        assertThat(tar.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return bundle(Files.readAllBytes(folder.resolve("a.tgz")));
    }

    @Test
    void manifestsAreTakenByTheirNamesHoweverLong() throws Exception {
        var files = AddonBundles.unpack(packed("b.yaml", LONG, "grün.yml", "notes.txt"));

        assertThat(files).containsOnlyKeys("b.yaml", LONG, "grün.yml");
        assertThat(files.get(LONG)).contains("kind: ConfigMap");
    }

    @Test
    void aBundleThatWouldUnpackWithoutEndIsRefused() throws IOException {
        Files.createDirectories(folder.resolve("in"));
        try (var file = new RandomAccessFile(folder.resolve("in/zeros.yaml").toFile(), "rw")) {
            file.setLength(33_000_000);
        }

        assertThatThrownBy(() -> AddonBundles.unpack(packed())).hasMessageContaining("corrupt");
    }

    @Test
    void aBundleThatIsNothingButALongNameIsRefused() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            var header = new TarArchiveEntry("././@LongLink", TarConstants.LF_GNUTYPE_LONGNAME);
            header.setSize(70_000_000);
            var block = new byte[512];
            header.writeEntryHeader(block);
            gzip.write(block);
            for (var written = 0; written < 70_000_000; written += 1_000_000) {
                gzip.write(new byte[1_000_000]);
            }
        }

        assertThatThrownBy(() -> AddonBundles.unpack(bundle(bytes.toByteArray())))
                .hasMessageContaining("corrupt")
                .hasRootCauseMessage("the archive is larger than 64000000 bytes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../etc/cron.d/a.yaml", "cni/../../a.yaml", "/etc/a.yaml"})
    void aNameThatLeadsOutOfTheArchiveIsRefused(String name) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            tar.putArchiveEntry(new TarArchiveEntry(name, true));
            tar.closeArchiveEntry();
        }

        assertThatThrownBy(() -> AddonBundles.unpack(bundle(bytes.toByteArray())))
                .hasMessageContaining("corrupt")
                .hasRootCauseMessage("an entry has a path outside the archive");
    }

    @Test
    void aBundleThatWasCutOffIsRefused() throws Exception {
        var whole = packed("a.yaml").bytes();

        assertThatThrownBy(() -> AddonBundles.unpack(bundle(Arrays.copyOf(whole, whole.length / 2))))
                .hasMessageContaining("corrupt");
    }

    private static FileBundle bundle(byte[] archive) {
        return FileBundle.ofAddons("digest", Base64.getEncoder().encodeToString(archive));
    }
}
