package dev.kubeone.manifests.bundle;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;
import org.apache.commons.io.input.BoundedInputStream;
import org.jspecify.annotations.Nullable;

/** Reads a bundle in place; see {@link BundleLayout}. Its methods throw {@link OperatorException} if the file is unusable. */
public final class BundleFile {
    private static final int LARGEST_IN_MEMORY = 64_000_000;
    private static final String COPY_AGAIN =
            "copy the bundle to this machine again, or create it again with kubeone-client bundle create";

    /** Files whose blobs this process has verified, so that only the first plan reads all of them. */
    private static final Map<Path, String> VERIFIED = new ConcurrentHashMap<>();

    private final Path path;
    private final Map<String, TarArchiveEntry> entries;
    private final String digest;
    private final BundleContents contents;

    private BundleFile(Path path) throws IOException {
        this.path = path;
        try (var tar = new TarFile(path)) {
            entries = tar.getEntries().stream()
                    .collect(Collectors.toMap(TarArchiveEntry::getName, entry -> entry, (first, last) -> last));
        }
        var index = read(BundleLayout.INDEX);
        digest = Blob.of(Sha256.hex(index), index.length).digest();
        var artifact = BundleLayout.JSON
                .readTree(index)
                .path("manifests")
                .valueStream()
                .filter(entry -> entry.path("artifactType").asText().equals(BundleLayout.ARTIFACT))
                .findFirst()
                .orElseThrow(() -> new IOException("its index has no entry of type " + BundleLayout.ARTIFACT));
        var config =
                BundleLayout.JSON.readTree(bytes(BundleLayout.blobOf(artifact))).path("config");
        contents = BundleLayout.JSON.readValue(bytes(BundleLayout.blobOf(config)), BundleContents.class);
    }

    /** Reads the table of contents. */
    public static BundleFile open(Path path) {
        if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            throw failure(
                    path,
                    Files.exists(path) ? "is not a readable file" : "does not exist",
                    "put the bundle at this path on the machine of each worker, or create it with kubeone-client bundle create",
                    null);
        }
        try {
            return new BundleFile(path);
        } catch (IOException | IllegalArgumentException e) {
            throw failure(
                    path,
                    "is truncated or is not a bundle ("
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse("") + ")",
                    COPY_AGAIN,
                    e);
        }
    }

    /** Opens the bundle that a manifest names, and checks that it is the one with this digest. */
    public static BundleFile pinned(String file, String digest) {
        var bundle = open(Path.of(file));
        if (digest.isEmpty()) {
            throw failure(
                    bundle.path,
                    "is not pinned by the manifest",
                    "set packageSources.bundle.digest to the digest that bundle create printed; this file has "
                            + bundle.digest,
                    null);
        }
        if (!digest.equals(bundle.digest)) {
            throw failure(
                    bundle.path,
                    "has the digest " + bundle.digest + ", but the manifest pins " + digest,
                    "use the bundle that was created for this manifest; if you have created a new one, update packageSources.bundle.digest",
                    null);
        }
        return bundle;
    }

    public String digest() {
        return digest;
    }

    public BundleContents contents() {
        return contents;
    }

    /** Checks every blob against its digest, unless the file is unchanged since the last check. */
    public BundleFile verified() {
        try {
            var state = digest + new TreeMap<>(Files.readAttributes(path, "unix:ino,size,ctime"));
            if (!state.equals(VERIFIED.get(path))) {
                contents.blobs().forEach(blob -> copy(blob, OutputStream.nullOutputStream()));
                VERIFIED.put(path, state);
            }
            return this;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Copies a blob and then verifies it. */
    public void copy(Blob blob, OutputStream sink) {
        try (var in = stream(blob, 0)) {
            if (!Blob.copied(in, sink).equals(blob)) {
                throw failure(
                        path,
                        "is damaged or was altered: a part does not match its digest " + blob.digest(),
                        COPY_AGAIN,
                        null);
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Returns a small blob, such as a chart, after verifying it. */
    public byte[] bytes(Blob blob) {
        var content = new ByteArrayOutputStream();
        copy(blob, content);
        return content.toByteArray();
    }

    /** Opens a blob at an offset. Whoever receives the content must verify it. */
    public InputStream stream(Blob blob, long offset) throws IOException {
        var entry = entries.get(blob.path());
        if (entry == null || entry.getSize() != blob.size()) {
            throw failure(path, "is truncated or incomplete: it lacks " + blob.digest(), COPY_AGAIN, null);
        }
        return stream(entry, offset);
    }

    private InputStream stream(TarArchiveEntry entry, long offset) throws IOException {
        var channel = FileChannel.open(path).position(entry.getDataOffset() + offset);
        return BoundedInputStream.builder()
                .setInputStream(Channels.newInputStream(channel))
                .setMaxCount(entry.getSize() - offset)
                .get();
    }

    private byte[] read(String name) throws IOException {
        var entry = entries.get(name);
        if (entry == null) {
            throw new IOException("it has no " + name);
        }
        try (var in = stream(entry, 0)) {
            return in.readNBytes(LARGEST_IN_MEMORY);
        }
    }

    private OperatorException unreadable(IOException e) {
        return failure(path, "cannot be read: " + FileFault.why(e), "check the file and its disk, then try again", e);
    }

    private static OperatorException failure(Path path, String why, String next, @Nullable Exception cause) {
        return FailureKind.MANIFEST.error("read the bundle", "", path + " " + why, next, cause);
    }
}
