package dev.kubeone.manifests.bundle;

import dev.kubeone.model.digest.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collection;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A piece of content.
 *
 * @param digest "sha256:" and 64 hexadecimal digits
 * @param size in bytes
 */
public record Blob(String digest, long size) {
    private static final String ALGORITHM = "sha256:";
    private static final Pattern DIGEST = Pattern.compile(ALGORITHM + "[0-9a-f]{64}");

    /** @throws IllegalArgumentException for any other digest, because it becomes a file name */
    public Blob {
        if (!DIGEST.matcher(digest).matches()) {
            throw new IllegalArgumentException(digest + " is not a SHA-256 digest");
        }
    }

    public static Blob of(String hex, long size) {
        return new Blob(ALGORITHM + hex, size);
    }

    /** Copies a stream and describes what it contained. */
    static Blob copied(InputStream in, OutputStream out) throws IOException {
        var sha256 = Sha256.create();
        var buffer = new byte[1 << 18];
        var size = 0L;
        for (var read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            sha256.update(buffer, 0, read);
            out.write(buffer, 0, read);
            size += read;
        }
        return of(HexFormat.of().formatHex(sha256.digest()), size);
    }

    public String hex() {
        return digest.substring(ALGORITHM.length());
    }

    /** Its place in an OCI image layout. */
    String path() {
        return "blobs/sha256/" + hex();
    }

    public static long total(Collection<Blob> blobs) {
        return blobs.stream().distinct().mapToLong(Blob::size).sum();
    }

    /** Rounds up, so that nothing is shown as empty. */
    public static String megabytes(long bytes) {
        return (bytes + 999_999) / 1_000_000 + " MB";
    }
}
