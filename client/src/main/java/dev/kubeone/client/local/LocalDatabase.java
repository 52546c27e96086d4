package dev.kubeone.client.local;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Validates the SQLite file in which the local server stores runs and schedules. */
final class LocalDatabase {
    /** The SQLite header string (file format, section 1.3.1). An empty file is a new database. */
    private static final byte[] HEADER = "SQLite format 3\0".getBytes(US_ASCII);

    private LocalDatabase() {}

    /** @throws OperatorException of kind RUNTIME if the file exists but is unreadable or is not a database */
    static void require(Path file) {
        if (!Files.exists(file)) {
            return;
        }
        try (var in = Files.newInputStream(file)) {
            var begin = in.readNBytes(HEADER.length);
            if (begin.length > 0 && !Arrays.equals(begin, HEADER)) {
                throw unusable(file, "the file is not a SQLite database", null);
            }
        } catch (IOException cause) {
            throw unusable(file, FileFault.why(cause), cause);
        }
    }

    private static OperatorException unusable(Path file, String why, @Nullable IOException cause) {
        return new OperatorException(
                new Failure(
                        FailureKind.RUNTIME,
                        "open the local server's database",
                        file.toString(),
                        why,
                        "restore the file, or move it aside: mv " + file + " " + file
                                + ".broken; the next command creates a new database"
                                + " without the previous history and schedules. Clusters are not affected"),
                cause);
    }
}
