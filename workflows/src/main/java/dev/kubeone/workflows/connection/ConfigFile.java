package dev.kubeone.workflows.connection;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Checks {@code temporal.toml} before Temporal's library reads it. The library treats a file that it cannot open as an
 * empty one, which would send the command to another server than the intended one.
 */
final class ConfigFile {
    static final String VARIABLE = "TEMPORAL_CONFIG_FILE";

    private ConfigFile() {}

    /** @throws OperatorException of kind USAGE if the named file is missing, or the file in use cannot be read */
    static void requireReadable(Map<String, String> environment) {
        var named = environment.getOrDefault(VARIABLE, "");
        var file = named.isEmpty() ? usual() : Path.of(named);
        if (named.isEmpty() && !Files.exists(file)) {
            return;
        }
        if (Files.notExists(file)) {
            throw unreadable(file, "the file does not exist", "correct " + VARIABLE + ", or unset it");
        }
        if (Files.isDirectory(file)) {
            throw unreadable(file, "it is a directory", "set " + VARIABLE + " to the path of a temporal.toml");
        }
        if (!Files.isReadable(file)) {
            throw unreadable(file, "permission denied", "make it readable for this user");
        }
    }

    /** The library's default location. */
    private static Path usual() {
        var directory = System.getProperty("os.name").startsWith("Mac") ? "Library/Application Support" : ".config";
        return Path.of(System.getProperty("user.home"), directory, "temporalio", "temporal.toml");
    }

    private static OperatorException unreadable(Path file, String why, String next) {
        return FailureKind.USAGE.error("read the Temporal configuration", file.toString(), why, next);
    }
}
