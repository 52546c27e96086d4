package dev.kubeone.manifests.loading;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a user-supplied file with a size limit, because it may be a pipe or an endless device. */
public final class BoundedFile {
    private BoundedFile() {}

    /** Returns the content, or empty if it exceeds the limit. Reads at most one byte past the limit. */
    public static Optional<byte[]> read(Path path, int most) throws IOException {
        try (var in = Files.newInputStream(path)) {
            var content = in.readNBytes(most + 1);
            return content.length > most ? Optional.empty() : Optional.of(content);
        }
    }
}
