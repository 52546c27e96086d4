package dev.kubeone.manifests.bundle;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The blobs of a bundle that is being created. A blob appears only when it is complete, so an interrupted creation can resume. */
public record BlobDirectory(Path path) {

    /** Opens a download or a file. */
    public interface Source {
        InputStream open() throws IOException;
    }

    public Path file(Blob blob) {
        return path.resolve(blob.hex());
    }

    public boolean has(Blob blob) throws IOException {
        return Files.exists(file(blob)) && Files.size(file(blob)) == blob.size();
    }

    /** Reads the source unless the blob is present, and fails if it has another content. */
    public void require(Blob blob, Source source) throws IOException {
        if (!has(blob)) {
            var actual = add(source);
            if (!actual.equals(blob)) {
                throw new IOException("the content has the digest " + actual.digest() + " instead of " + blob.digest());
            }
        }
    }

    public Blob add(byte[] content) throws IOException {
        return add(() -> new ByteArrayInputStream(content));
    }

    public Blob add(Source source) throws IOException {
        var partial = Files.createTempFile(path, "download", ".part");
        try (var in = source.open();
                var out = Files.newOutputStream(partial)) {
            var blob = Blob.copied(in, out);
            Files.move(partial, file(blob), StandardCopyOption.ATOMIC_MOVE);
            return blob;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Deletes the directory with its files. */
    public void delete() throws IOException {
        try (var files = Files.list(path)) {
            for (var file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(path);
    }
}
