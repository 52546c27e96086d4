package dev.kubeone.worker;

import dev.kubeone.workflows.trust.Nonces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;

/** Stores one small file for each request of the last hour. Workers that share the directory share the records. */
record UsedNonces(Path directory) implements Nonces {
    private static final Duration KEPT = Duration.ofHours(1);

    @Override
    public String firstUse(String nonce, String run) {
        // The nonce is untrusted input, so sanitize it to prevent path traversal.
        var file = directory.resolve(nonce.replaceAll("[^A-Za-z0-9-]", "_"));
        try {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            forgetOld();
            try {
                Files.writeString(file, run, StandardOpenOption.CREATE_NEW);
                return run;
            } catch (FileAlreadyExistsException used) {
                return Files.readString(file);
            }
        } catch (IOException cause) {
            throw new UncheckedIOException("could not record the request nonce in " + directory, cause);
        }
    }

    private void forgetOld() throws IOException {
        var oldest = Instant.now().minus(KEPT);
        try (var files = Files.newDirectoryStream(directory)) {
            for (var file : files) {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(oldest)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
