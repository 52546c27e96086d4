package dev.kubeone.workflows.tasks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Optional;

/**
 * When the local worker of a task queue first signed its tasks. Runs that were open before then continue.
 *
 * @param keys the directory with the worker's key
 */
public record SigningStart(Path keys, String taskQueue) {

    /** Empty while only workers of earlier releases have run. */
    public Optional<Instant> read() {
        try {
            return Files.exists(file())
                    ? Optional.of(Instant.parse(Files.readString(file()).strip()))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("could not read " + file(), e);
        }
    }

    /** Returns the recorded time, after recording this one if there is none. */
    public Instant orRecord(Instant now) {
        return read().orElseGet(() -> {
            try {
                var written = Files.writeString(Files.createTempFile(keys, ".signing", ""), now + "\n");
                Files.move(written, file(), StandardCopyOption.ATOMIC_MOVE);
                return now;
            } catch (IOException e) {
                throw new UncheckedIOException("could not write " + file(), e);
            }
        });
    }

    private Path file() {
        return keys.resolve(taskQueue + ".signed-since");
    }
}
