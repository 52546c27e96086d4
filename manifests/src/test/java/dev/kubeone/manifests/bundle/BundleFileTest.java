package dev.kubeone.manifests.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.catalog.os.BundleSystem;
import dev.kubeone.model.failure.OperatorException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleFileTest {
    private static final byte[] LAYER = "layer of an image ".repeat(1000).getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path directory;

    private BlobDirectory blobs;
    private BundleContents contents;
    private Blob layer;
    private Path file;
    private String digest;

    @BeforeEach
    void create() throws IOException {
        blobs = new BlobDirectory(Files.createDirectory(directory.resolve("parts")));
        layer = blobs.add(LAYER);
        var root = blobs.add("{}".getBytes(StandardCharsets.UTF_8));
        contents = new BundleContents(
                List.of("1.36.3"),
                List.of("rocky-9"),
                List.of("amd64"),
                List.of(new BundleContents.Image(
                        "example.com/web:1",
                        "application/vnd.oci.image.manifest.v1+json",
                        root,
                        Map.of("amd64", List.of(root, layer)))),
                List.of(new BundleContents.Item(
                        BundleContents.Kind.containerd,
                        "containerd.io.rpm",
                        "rocky-9",
                        "amd64",
                        "2.3.1-1",
                        blobs.add(new byte[] {1}),
                        List.of("libseccomp"))));
        file = directory.resolve("demo.bundle");
        digest = BundleLayout.write(contents, blobs, file);
    }

    private BundleFile pinned() {
        return BundleFile.pinned(file.toString(), digest).verified();
    }

    @Test
    void readsWhatWasWrittenFromAnyOffset() throws IOException {
        assertThat(pinned().contents()).isEqualTo(contents);
        try (var rest = pinned().stream(layer, 7)) {
            assertThat(rest).hasBinaryContent(Arrays.copyOfRange(LAYER, 7, LAYER.length));
        }
    }

    @Test
    void theSameContentsGiveTheSameBytes() throws IOException {
        var again = directory.resolve("again.bundle");

        assertThat(BundleLayout.write(contents, blobs, again)).isEqualTo(digest);
        assertThat(again).hasSameBinaryContentAs(file);
    }

    @Test
    void aBundleThatIsCutAnywhereBeforeItsEndMarkerIsRefused() throws IOException {
        var whole = Files.readAllBytes(file);
        for (var length = 0; length < whole.length - 1536; length += 256) {
            Files.write(file, Arrays.copyOf(whole, length));

            assertThatThrownBy(this::pinned)
                    .as("%d bytes", length)
                    .isInstanceOf(OperatorException.class)
                    .hasMessageContaining("is truncated");
        }
    }

    @Test
    void aByteThatChangesAfterAVerificationIsFound() throws IOException {
        pinned();
        var text = Files.readString(file, StandardCharsets.ISO_8859_1);
        var altered = Files.writeString(
                directory.resolve("altered"), text.replaceFirst("layer of", "Layer of"), StandardCharsets.ISO_8859_1);
        Files.move(altered, file, StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(this::pinned).hasMessageContainingAll("is damaged or was altered", layer.digest());
    }

    @Test
    void anotherDigestOrNoneIsRefusedWithTheActualOne() {
        assertThatThrownBy(() -> BundleFile.pinned(file.toString(), layer.digest()))
                .hasMessageContainingAll("has the digest " + digest, "pins " + layer.digest());
        assertThatThrownBy(() -> BundleFile.pinned(file.toString(), ""))
                .hasMessageContainingAll("is not pinned", digest);
        assertThatThrownBy(() -> BundleFile.open(directory.resolve("none"))).hasMessageContaining("does not exist");
    }

    @Test
    void aBlobThatIsPresentIsNotDownloadedAgainAndAWrongOneIsRefused() throws IOException {
        blobs.require(layer, () -> {
            throw new IOException("downloaded again");
        });
        var other = Blob.of("0".repeat(64), 1);

        assertThatThrownBy(() -> blobs.require(other, () -> new ByteArrayInputStream(new byte[1])))
                .hasMessageContaining("instead of " + other.digest());
        assertThat(blobs.has(other)).isFalse();
    }

    @Test
    void systemsAreNamedAsTheirRepositoriesAre() {
        assertThat(BundleSystem.of("ubuntu", "noble", "24.04").map(BundleSystem::name))
                .hasValue("ubuntu-noble");
        assertThat(BundleSystem.of("rocky", "", "9.6").map(BundleSystem::name)).hasValue("rocky-9");
        assertThat(Stream.of("debian-12", "flatcar-4230", "rocky", "gentoo-2").map(BundleSystem::parse))
                .allMatch(Optional::isEmpty);
    }
}
