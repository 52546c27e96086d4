package dev.kubeone.client.local;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Extracts a single file from a tar archive. */
final class TarReader {
    private TarReader() {}

    /** The content of the first regular file whose path ends with the name. */
    static byte[] file(byte[] archive, String name) throws IOException {
        try (var tar = new TarArchiveInputStream(new ByteArrayInputStream(archive))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.isFile() && matches(entry.getName(), name)) {
                    return tar.readAllBytes();
                }
            }
        }
        throw new IOException("the archive does not contain " + name);
    }

    private static boolean matches(String path, String name) {
        return path.equals(name) || path.endsWith("/" + name);
    }
}
