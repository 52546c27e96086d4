package dev.kubeone.client.console;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** This user's own folders, after the XDG base directory specification. */
public final class UserDirectory {
    private static final Set<PosixFilePermission> MINE = PosixFilePermissions.fromString("rwx------");

    private UserDirectory() {}

    /** For what must outlive a command: keys, the local server's database, logs. */
    public static Path state(ConsoleContext around) {
        return of(around, "XDG_STATE_HOME", ".local/state");
    }

    /** For what can be fetched again. */
    public static Path cache(ConsoleContext around) {
        return of(around, "XDG_CACHE_HOME", ".cache");
    }

    /**
     * Makes a folder, and those above it, for this user alone: what lies there names hosts and people.
     *
     * @throws OperatorException of kind USAGE if it cannot be made
     */
    public static Path made(Path folder) {
        try {
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(MINE));
            // One of an earlier version may be open to others.
            return Files.setPosixFilePermissions(folder, MINE);
        } catch (IOException cause) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.USAGE,
                            "make the folder",
                            folder.toString(),
                            FileFault.why(cause),
                            "name another place with XDG_STATE_HOME and XDG_CACHE_HOME, or correct the folder's owner"),
                    cause);
        }
    }

    private static Path of(ConsoleContext around, String variable, String underHome) {
        var named = around.environment(variable);
        // The specification says to ignore relative paths.
        var base = named.startsWith("/") ? Path.of(named) : Path.of(System.getProperty("user.home"), underHome);
        return base.resolve("kubeone");
    }
}
