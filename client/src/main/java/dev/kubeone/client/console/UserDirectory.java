package dev.kubeone.client.console;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Per-user directories, following the XDG Base Directory Specification. */
public final class UserDirectory {
    private static final Set<PosixFilePermission> MINE = PosixFilePermissions.fromString("rwx------");

    private UserDirectory() {}

    /** The directory for persistent data: keys, logs and the local server's database. */
    public static Path state(ConsoleContext console) {
        return of(console, "XDG_STATE_HOME", ".local/state");
    }

    /** The directory for files that the operator manages, which outlive the state directory. */
    public static Path config(ConsoleContext console) {
        return of(console, "XDG_CONFIG_HOME", ".config");
    }

    /** The directory for data that can be downloaded again. */
    public static Path cache(ConsoleContext console) {
        return of(console, "XDG_CACHE_HOME", ".cache");
    }

    /**
     * Creates a directory and its parents with owner-only access, because the contents identify hosts and users.
     *
     * @throws OperatorException of kind USAGE if the directory cannot be created
     */
    public static Path made(Path directory) {
        try {
            Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(MINE));
            // An existing directory may have broader permissions.
            return Files.setPosixFilePermissions(directory, MINE);
        } catch (IOException cause) {
            throw FailureKind.USAGE.error(
                    "create the directory",
                    directory.toString(),
                    FileFault.why(cause),
                    "fix the directory's ownership, or set XDG_STATE_HOME and XDG_CACHE_HOME to another location",
                    cause);
        }
    }

    private static Path of(ConsoleContext console, String variable, String underHome) {
        var named = console.environment(variable);
        // The specification says to ignore relative paths.
        var base = named.startsWith("/") ? Path.of(named) : Path.of(System.getProperty("user.home"), underHome);
        return base.resolve("kubeone");
    }
}
