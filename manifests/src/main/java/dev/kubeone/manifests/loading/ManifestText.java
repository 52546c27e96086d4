package dev.kubeone.manifests.loading;

import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.FileText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;

/** Reads and writes a manifest file as text. */
public final class ManifestText {
    private ManifestText() {}

    /**
     * @param file the path as given on the command line
     * @param directory the base directory for a relative path
     * @throws OperatorException if the file cannot be read
     */
    public static String read(String file, Path directory) {
        try {
            return FileText.of(ManifestSource.content(file, directory));
        } catch (FileRefusedException invalid) {
            throw FailureKind.MANIFEST.error(
                    "read the manifest", file, "the file " + invalid.getMessage(), "save it as UTF-8");
        }
    }

    /** Replaces the file's content atomically and preserves its permissions. */
    public static void write(String file, Path directory, String text) {
        try {
            var target = directory.resolve(file).toRealPath();
            var draft = Files.createTempFile(target.getParent(), ".", ".yaml");
            try {
                Files.writeString(draft, text);
                copyPermissions(draft, target);
                Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException cause) {
            var why = cause.getClass().getSimpleName() + ": " + cause.getMessage();
            throw FailureKind.MANIFEST.error(
                    "write the manifest",
                    file,
                    why,
                    "the file is unchanged; omit --in-place to print the result to standard output",
                    cause);
        }
    }

    private static void copyPermissions(Path draft, Path target) throws IOException {
        if (Files.getFileAttributeView(target, PosixFileAttributeView.class) != null) {
            Files.setPosixFilePermissions(draft, Files.getPosixFilePermissions(target));
        }
    }
}
