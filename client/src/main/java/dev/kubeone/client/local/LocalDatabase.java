package dev.kubeone.client.local;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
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

    /** Returns the error to report if the server's log says that the file is damaged. */
    static Optional<OperatorException> damage(Path file, List<String> log) {
        return log.stream()
                .filter(line ->
                        line.contains("database disk image is malformed") || line.contains("malformed database schema"))
                .findFirst()
                .map(any -> unusable(file, "the file is damaged (the database disk image is malformed)", null));
    }

    private static OperatorException unusable(Path file, String why, @Nullable IOException cause) {
        return FailureKind.RUNTIME.error(
                "open the local server's database",
                file.toString(),
                why,
                "restore the file, or move it aside: mv " + file + " " + file
                        + ".broken; the next command creates a new database"
                        + " without the previous history and schedules. Clusters are not affected",
                cause);
    }
}
