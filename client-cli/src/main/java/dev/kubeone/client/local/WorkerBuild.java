package dev.kubeone.client.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Identifies the build of a worker.
 *
 * @param text the version and a build ID, separated by a space; empty if unknown
 */
record WorkerBuild(String text) {
    static WorkerBuild installed(Path launcher) {
        var file = launcher.resolveSibling("../lib/build");
        try {
            return new WorkerBuild(Files.exists(file) ? Files.readString(file).strip() : "");
        } catch (IOException cause) {
            throw new UncheckedIOException("could not read " + file, cause);
        }
    }

    /** A client never replaces the worker of a later version, which may have written data that its own cannot read. */
    boolean supersedes(WorkerBuild running) {
        return !text.isEmpty() && !equals(running) && Arrays.compare(version(), running.version()) >= 0;
    }

    private int[] version() {
        return Arrays.stream(text.split("[ -]", 2)[0].split("\\."))
                .filter(part -> part.matches("\\d{1,9}"))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
