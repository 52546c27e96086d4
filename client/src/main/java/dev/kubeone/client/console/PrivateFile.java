package dev.kubeone.client.console;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;

/** Writes files that contain credentials. */
public final class PrivateFile {
    private PrivateFile() {}

    /** Writes the content of a file and returns a result. */
    public interface Content<T> {
        T writeTo(OutputStream sink) throws IOException;
    }

    /**
     * Writes a temporary file with mode 0600 and renames it, so that the file is never incomplete or readable by other
     * users.
     *
     * @param what the content's name in an error message, such as "the kubeconfig"
     * @param next what to suggest if the file cannot be written
     * @throws OperatorException of kind USAGE if the file cannot be written
     */
    public static void write(Path file, byte[] content, String what, String next) {
        stream(file, what, next, sink -> {
            sink.write(content);
            return file;
        });
    }

    /** Like {@link #write}, for content of any size. If the content throws, an existing file is unchanged. */
    public static <T> T stream(Path file, String what, String next, Content<T> content) {
        try {
            var beside = Files.createTempFile(
                    Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file),
                    ".kubeone",
                    "",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            try (var channel = FileChannel.open(beside, StandardOpenOption.WRITE)) {
                var result = content.writeTo(Channels.newOutputStream(channel));
                channel.force(true);
                Files.move(beside, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
                return result;
            } finally {
                Files.deleteIfExists(beside);
            }
        } catch (IOException cause) {
            throw FailureKind.USAGE.error("write " + what, file.toString(), why(cause), next, cause);
        }
    }

    /** The exception names the temporary file, which means nothing to the user. */
    private static String why(IOException cause) {
        if (cause instanceof NoSuchFileException) {
            return "its directory does not exist";
        }
        if (cause instanceof AccessDeniedException) {
            return "permission denied";
        }
        return cause instanceof FileSystemException refused && refused.getReason() != null
                ? refused.getReason()
                : cause.toString();
    }
}
