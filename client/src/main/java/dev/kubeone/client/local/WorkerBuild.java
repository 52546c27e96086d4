package dev.kubeone.client.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Identifies the build of a worker.
 *
 * @param text the version and a build ID, separated by a space; empty if unknown. The state format follows the version as a
 *     fourth number, because clients of earlier releases compare only those numbers.
 */
record WorkerBuild(String text) {
    private static final String BUILD_TIME = ".* \\d{4}-\\d\\d-\\d\\dT[\\d:]+Z";

    static WorkerBuild installed(Path launcher) {
        var build = read(launcher.resolveSibling("../lib/build"));
        var format = read(launcher.resolveSibling("../lib/format"));
        return new WorkerBuild(format.isEmpty() ? build : build.replaceFirst("^[\\d.]+", "$0." + format));
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file).strip() : "";
        } catch (IOException cause) {
            throw new UncheckedIOException("could not read " + file, cause);
        }
    }

    /** A client never replaces a later worker, which may have written data that its own cannot read. */
    boolean supersedes(WorkerBuild running) {
        if (text.isEmpty() || !Arrays.equals(version(), running.version())) {
            return isLaterReleaseThan(running);
        }
        // The IDs of release packages are digests, which have no order.
        var ordered = text.matches(BUILD_TIME) && running.text.matches(BUILD_TIME);
        return ordered ? text.compareTo(running.text) > 0 : !equals(running);
    }

    /** The worker of an earlier release may not know the requests of this one. */
    boolean isLaterReleaseThan(WorkerBuild running) {
        return Arrays.compare(version(), running.version()) > 0;
    }

    private int[] version() {
        return Arrays.stream(text.split("[ -]", 2)[0].split("\\."))
                .filter(part -> part.matches("\\d{1,9}"))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
