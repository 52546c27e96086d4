package dev.kubeone.manifests.bundle;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.stored.StoredJson;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Writes a bundle as a tar archive in the OCI image layout. Its index lists the images and one artifact, whose configuration is the
 * {@link BundleContents} and whose layers are the items. The digest of the index therefore covers every byte.
 */
public final class BundleLayout {
    static final String INDEX = "index.json";

    /** A bundle that earlier versions cannot use needs another type. */
    static final String ARTIFACT = "application/vnd.kubeone.bundle.v1+json";

    static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new StoredJson())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .build();

    private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";

    private BundleLayout() {}

    /** Returns the bundle's digest. The same contents give the same bytes, and the file is replaced only when it is complete. */
    public static String write(BundleContents contents, BlobDirectory blobs, Path file) throws IOException {
        var config = blobs.add(JSON.writeValueAsBytes(contents));
        var artifact = blobs.add(JSON.writeValueAsBytes(artifact(contents, config)));
        var index = indexOf(contents.images());
        index.withArrayProperty("manifests").add(descriptor(MANIFEST, artifact).put("artifactType", ARTIFACT));
        var root = blobs.add(JSON.writeValueAsBytes(index));
        var partial = blobs.path().resolve("archive.part");
        try (var tar = new TarArchiveOutputStream(new BufferedOutputStream(Files.newOutputStream(partial), 1 << 18))) {
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            add(
                    tar,
                    "oci-layout",
                    blobs.add("{\"imageLayoutVersion\":\"1.0.0\"}".getBytes(StandardCharsets.UTF_8)),
                    blobs);
            add(tar, INDEX, root, blobs);
            for (var blob : Stream.concat(Stream.of(artifact, config), contents.blobs().stream())
                    .toList()) {
                add(tar, blob.path(), blob, blobs);
            }
        }
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        return root.digest();
    }

    /** Returns an index from which containerd imports the images under their names. */
    public static ObjectNode indexOf(List<BundleContents.Image> images) {
        var index = JSON.createObjectNode()
                .put("schemaVersion", 2)
                .put("mediaType", "application/vnd.oci.image.index.v1+json");
        var manifests = index.putArray("manifests");
        for (var image : images) {
            var entry = descriptor(image.mediaType(), image.root());
            entry.putObject("annotations")
                    .put("io.containerd.image.name", image.name())
                    .put("org.opencontainers.image.ref.name", image.name());
            manifests.add(entry);
        }
        return index;
    }

    private static ObjectNode artifact(BundleContents contents, Blob config) {
        var manifest = JSON.createObjectNode()
                .put("schemaVersion", 2)
                .put("mediaType", MANIFEST)
                .put("artifactType", ARTIFACT);
        manifest.set("config", descriptor(ARTIFACT, config));
        var layers = manifest.putArray("layers");
        contents.items().stream()
                .map(BundleContents.Item::blob)
                .distinct()
                .forEach(blob -> layers.add(descriptor("application/octet-stream", blob)));
        return manifest;
    }

    private static ObjectNode descriptor(String mediaType, Blob blob) {
        return JSON.createObjectNode()
                .put("mediaType", mediaType)
                .put("digest", blob.digest())
                .put("size", blob.size());
    }

    /** @throws IllegalArgumentException if the OCI descriptor has no SHA-256 digest */
    public static Blob blobOf(JsonNode descriptor) {
        return new Blob(
                descriptor.path("digest").asText(), descriptor.path("size").asLong());
    }

    private static void add(TarArchiveOutputStream tar, String name, Blob blob, BlobDirectory blobs)
            throws IOException {
        var entry = new TarArchiveEntry(name);
        entry.setSize(blob.size());
        entry.setModTime(0);
        tar.putArchiveEntry(entry);
        try (var in = Files.newInputStream(blobs.file(blob))) {
            if (!Blob.copied(in, tar).equals(blob)) {
                Files.delete(blobs.file(blob));
                throw new IOException("the downloaded copy of " + blob.digest() + " was damaged and has been deleted");
            }
        }
        tar.closeArchiveEntry();
    }
}
