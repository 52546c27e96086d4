package dev.kubeone.activities.run;

import dev.kubeone.hosts.Redactor;
import dev.kubeone.model.messages.StepInput;
import dev.kubeone.model.support.SupportFiles;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Stores redacted step output on the worker in {@code <directory>/<cluster>/<run>/<step>.log}. Only the most recent
 * runs of each cluster are retained.
 */
public final class RunLogs {
    private static final int KEPT_RUNS = 30;
    private static final long MAX_BYTES = 10_000_000;
    private static final int TAIL = 100_000;

    /** Keeps a response below the size of a Temporal payload, even if it does not compress. */
    private static final int ALL_TAILS = 1_200_000;

    private final Path directory;
    private final long maxBytes;

    public RunLogs(Path directory) {
        this(directory, MAX_BYTES);
    }

    /** @param maxBytes the size at which a step's log is rotated */
    RunLogs(Path directory, long maxBytes) {
        this.directory = directory;
        this.maxBytes = maxBytes;
    }

    /** Opens a step's log and appends to the output of earlier attempts. */
    Log open(StepInput input) {
        return open(input.cluster(), input.runId(), input.step().id());
    }

    Log open(String clusterName, String runId, String step) {
        var cluster = directory.resolve(safe(clusterName));
        var run = cluster.resolve(safe(runId));
        try {
            if (!Files.isDirectory(run)) {
                Files.createDirectories(run);
                forgetOld(cluster);
            }
            return new Log(run.resolve(safe(step) + ".log"), maxBytes);
        } catch (IOException e) {
            throw new UncheckedIOException("run log " + run, e);
        }
    }

    /**
     * Returns the end of each step's log, the most recently written first, until their total reaches a limit.
     *
     * @return the paths start with {@code steps/}
     */
    public SupportFiles tails(String cluster, String runId) {
        var run = directory.resolve(safe(cluster)).resolve(safe(runId));
        if (!runId.matches("\\w+") || !Files.isDirectory(run)) {
            return SupportFiles.lacking("steps/", "the worker that responded has no logs of run " + runId);
        }
        var texts = new TreeMap<String, String>();
        try (var files = Files.list(run)) {
            var logs =
                    files.sorted(Comparator.comparing(RunLogs::age).reversed()).toList();
            var total = 0;
            for (var log = logs.iterator(); log.hasNext() && total < ALL_TAILS; ) {
                var file = log.next();
                var text = tail(file);
                texts.put("steps/" + file.getFileName(), text);
                total += text.length();
            }
            var omitted = logs.size() - texts.size();
            return new SupportFiles(
                    texts, omitted == 0 ? Map.of() : Map.of("steps/", omitted + " older logs exceed the size limit"));
        } catch (IOException e) {
            return new SupportFiles(texts, Map.of("steps/", "could not read " + run + " on the worker: " + e));
        }
    }

    private static String tail(Path file) throws IOException {
        try (var input = Files.newInputStream(file)) {
            var skipped = input.skip(Math.max(0, Files.size(file) - TAIL));
            var text = new String(input.readNBytes(TAIL), StandardCharsets.UTF_8);
            return skipped == 0 ? text : text.substring(text.indexOf('\n') + 1);
        }
    }

    private static void forgetOld(Path cluster) throws IOException {
        try (Stream<Path> runs = Files.list(cluster)) {
            var old = runs.sorted(Comparator.comparing(RunLogs::age).reversed())
                    .skip(KEPT_RUNS)
                    .toList();
            for (var run : old) {
                try (Stream<Path> files = Files.walk(run)) {
                    for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        }
    }

    private static Instant age(Path run) {
        try {
            return Files.getLastModifiedTime(run).toInstant();
        } catch (IOException e) {
            throw new UncheckedIOException(run.toString(), e);
        }
    }

    private static String safe(String name) {
        return name.replaceAll("[^A-Za-z0-9._-]", "-");
    }

    /**
     * The log of one step. A large file is rotated to {@code .log.1}, replacing the previous one, so the most recent
     * lines are always available.
     */
    static final class Log implements AutoCloseable {
        private final Redactor.Lines redactor = Redactor.ofPatterns().lines();
        private final Path file;
        private final long maxBytes;
        private BufferedWriter writer;
        private long left;

        private Log(Path file, long maxBytes) throws IOException {
            this.file = file;
            this.maxBytes = maxBytes;
            left = maxBytes - (Files.exists(file) ? Files.size(file) : 0);
            writer = writer(file);
        }

        Path file() {
            return file;
        }

        /** Writes a line and returns its redacted form. */
        synchronized String line(String line) {
            var clean = redactor.next(line);
            var entry = Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + clean + "\n";
            try {
                if (left < entry.length()) {
                    rotate();
                }
                left -= entry.length();
                writer.write(entry);
                writer.flush();
                return clean;
            } catch (IOException e) {
                throw new UncheckedIOException("run log", e);
            }
        }

        private void rotate() throws IOException {
            writer.close();
            var aside = file.resolveSibling(file.getFileName() + ".1");
            Files.move(file, aside, StandardCopyOption.REPLACE_EXISTING);
            writer = writer(file);
            writer.write("(earlier output is in " + aside.getFileName() + "; older lines are not kept)\n");
            left = maxBytes;
        }

        private static BufferedWriter writer(Path file) throws IOException {
            return Files.newBufferedWriter(
                    file, StandardCharsets.UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }

        @Override
        public synchronized void close() {
            try {
                writer.close();
            } catch (IOException e) {
                throw new UncheckedIOException("run log", e);
            }
        }
    }
}
