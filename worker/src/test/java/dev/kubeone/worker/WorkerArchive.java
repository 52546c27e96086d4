package dev.kubeone.worker;

import dev.kubeone.simulation.ExampleCluster;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A class data sharing archive for all workers that tests start, which halves their startup work. The JVM archives only
 * classes from JAR files, as in the Maven build. Otherwise, workers start without the archive.
 */
final class WorkerArchive {
    private static final String WHOLE_CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    private static final List<String> CLASS_PATH = List.of(WHOLE_CLASS_PATH.split(File.pathSeparator)).stream()
            .filter(entry -> !entry.matches(".*/test-classes/?"))
            .toList();
    private static final @Nullable Path FILE = make();

    private WorkerArchive() {}

    /** Returns the JVM options for a worker. */
    static List<String> options() {
        return FILE == null ? classPath("-Xshare:auto") : classPath("-XX:SharedArchiveFile=" + FILE);
    }

    /** Returns the options for a JVM that also needs the test classes and therefore cannot use the archive. */
    static List<String> withTests() {
        return List.of("-cp", WHOLE_CLASS_PATH);
    }

    private static List<String> classPath(String sharing) {
        return List.of(sharing, "-cp", String.join(File.pathSeparator, CLASS_PATH));
    }

    private static @Nullable Path make() {
        // Without the real server, too few tests start a worker to make up for the archive's creation.
        if (System.getenv("KUBEONE_TEMPORAL") == null
                || CLASS_PATH.stream().map(Path::of).anyMatch(Files::isDirectory)) {
            return null;
        }
        var file = Path.of("target", "worker.jsa").toAbsolutePath();
        try {
            Files.deleteIfExists(file);
            try (var site = new Site(
                    Files.createTempDirectory(file.getParent(), "archive"),
                    50,
                    Map.of(),
                    Optional.empty(),
                    new InMemoryServer())) {
                site.startWorker(classPath("-XX:ArchiveClassesAtExit=" + file));
                site.awaitWorker();
                site.plan(ExampleCluster.named("archive"));
                site.endWorker();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file;
    }
}
