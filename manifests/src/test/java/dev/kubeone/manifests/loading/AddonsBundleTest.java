package dev.kubeone.manifests.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AddonsBundleTest {
    private static final String LONG = "a-directory-with-a-long-name".repeat(4) + "/manifest.yaml";

    @TempDir
    private Path folder;

    @Test
    void bundleBytesAreIndependentOfTimestampsAndOrder() throws IOException {
        write("one/b.yaml", "b");
        write("one/a.yaml", "a");
        write("two/a.yaml", "a");
        write("two/b.yaml", "b");
        Files.setLastModifiedTime(folder.resolve("two/a.yaml"), FileTime.fromMillis(1));
        folder.resolve("two/b.yaml").toFile().setExecutable(true);

        assertThat(AddonsBundle.pack(folder.resolve("one"))).isEqualTo(AddonsBundle.pack(folder.resolve("two")));
    }

    @Test
    void anyTarReadsTheArchive() throws Exception {
        write("in/cni/cilium.yaml", "kind: DaemonSet\n");
        write("in/" + LONG, "deep");
        write("in/grün.yaml", "unicode");
        write("in/.git/config", "not an addon");
        Files.write(
                folder.resolve("a.tgz"), AddonsBundle.pack(folder.resolve("in")).bytes());
        Files.createDirectory(folder.resolve("out"));

        var tar = new ProcessBuilder("tar", "-xzf", "a.tgz", "-C", "out")
                .directory(folder.toFile())
                .inheritIO()
                .start();

        assertThat(tar.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(tar.exitValue()).isZero();
        assertThat(folder.resolve("out/cni/cilium.yaml")).hasContent("kind: DaemonSet\n");
        assertThat(folder.resolve("out/" + LONG)).hasContent("deep");
        assertThat(folder.resolve("out/grün.yaml")).hasContent("unicode");
        assertThat(folder.resolve("out/.git")).doesNotExist();
    }

    @Test
    void anotherContentHasAnotherDigest() throws IOException {
        write("one/a.yaml", "a");
        write("two/a.yaml", "b");

        assertThat(AddonsBundle.pack(folder.resolve("one")).sha256())
                .isNotEqualTo(AddonsBundle.pack(folder.resolve("two")).sha256())
                .hasSize(64);
    }

    @Test
    void theDigestIsOfNamesAndContentsAndOutlivesOtherWaysOfPacking() throws IOException {
        write("in/cni/a.yaml", "kind: A\n");
        write("in/b.yaml", "kind: B\n");

        assertThat(AddonsBundle.pack(folder.resolve("in")).sha256())
                .isEqualTo(sha256("b.yaml\u00008\u0000kind: B\ncni/a.yaml\u00008\u0000kind: A\n"));
    }

    private static String sha256(String text) throws IOException {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException cause) {
            throw new IOException(cause);
        }
    }

    @Test
    void rejectsAnOversizedBundleWithItsSize() throws IOException {
        var noise = new byte[33_000_000];
        new Random(1).nextBytes(noise);
        Files.createDirectories(folder.resolve("in"));
        Files.write(folder.resolve("in/image.yaml"), noise);

        assertThatThrownBy(() -> AddonsBundle.pack(folder.resolve("in")))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("larger than 32 MB");
    }

    @Test
    void reportsAnInvalidManifestWithItsLocation() throws IOException {
        write("in/a.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n---\nkind: {x: y\n");

        assertThatThrownBy(() -> AddonsBundle.requireValid(folder.resolve("in")))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("a.yaml")
                .hasMessageContaining("document 2, line 6: ");
    }

    @Test
    void reportsAMissingDirectory() {
        assertThatThrownBy(() -> AddonsBundle.pack(folder.resolve("nowhere")))
                .hasMessageContaining("no such directory");
    }

    private void write(String name, String content) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.write(file, content.getBytes(StandardCharsets.UTF_8));
    }
}
