package dev.kubeone.manifests.golden;

import dev.kubeone.manifests.reading.ManifestProblem;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.reading.ReadResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Test case directories, each with manifests and an {@code all.told} file of their expected diagnostics. */
public final class ReadingCases {
    public static final Path ROOT = Path.of("src/test/resources/manifest");

    private ReadingCases() {}

    public static List<Path> manifests(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void check(Path folder) throws IOException {
        String all = manifests(folder).stream().map(ReadingCases::told).collect(Collectors.joining());
        Golden.check(folder.resolve("all.told"), all);
    }

    private static String told(Path file) {
        ReadResult reading = read(file);
        StringBuilder told = new StringBuilder();
        reading.problems().stream()
                .map(ManifestProblem::text)
                .forEach(line -> told.append(line).append('\n'));
        reading.warnings().forEach(line -> told.append("warning: ").append(line).append('\n'));
        return told.isEmpty() ? file.getFileName() + ": good\n" : told.toString();
    }

    public static ReadResult read(Path file) {
        try {
            return ManifestReader.of(Files.readAllBytes(file))
                    .named(file.getFileName().toString())
                    .read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
