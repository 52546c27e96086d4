package dev.kubeone.lab;

import dev.kubeone.lab.Program.Ended;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** Follows the steps that start from now on, by the logs that the worker creates for them. */
final class StepStarts {
    private final LabCluster cluster;
    private final Set<Path> seen = new HashSet<>();

    StepStarts(LabCluster cluster) {
        this.cluster = cluster;
        next();
    }

    /** Returns the names of the steps that have started since the previous call. */
    List<String> next() {
        var runs = cluster.folder().resolve("state/runs");
        if (!Files.isDirectory(runs)) {
            return List.of();
        }
        try (var files = Files.walk(runs)) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .filter(seen::add)
                    .map(log -> log.getFileName().toString().replaceFirst(".*?([A-Z][A-Za-z]+).*", "$1"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("listing " + runs, e);
        }
    }

    /** Runs the client to its end, and replaces the worker as soon as a matching step starts. Each step is tested once. */
    Ended killingAt(Predicate<String> steps, List<String> arguments) {
        try (var client = cluster.startClient(arguments)) {
            Awaitility.await("the run to end")
                    .atMost(Duration.ofMinutes(30))
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> {
                        if (!next().stream().filter(steps).toList().isEmpty()) {
                            cluster.replaceWorker();
                        }
                        return !client.alive();
                    });
            return client.await(Duration.ofSeconds(1));
        }
    }
}
