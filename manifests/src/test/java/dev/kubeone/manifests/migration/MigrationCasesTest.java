package dev.kubeone.manifests.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.golden.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Golden tests for migration. Each directory is named after the source version of its manifests, and each {@code
 * x.yaml} has its expected results in {@code x.out} and {@code x.told}. To add a case, add a file.
 */
class MigrationCasesTest {
    static final Path FOLDER = Path.of("src/test/resources/manifest/migration");

    static Stream<Path> manifests() throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER)) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList().stream();
        }
    }

    /** The target of {@code from-A} is the version after A; the target of {@code from-A-to-B} is B. */
    static ManifestVersion target(Path file) {
        String[] names = file.getParent().getFileName().toString().split("from-|-to-");
        ManifestVersion last = ManifestVersion.valueOf(names[names.length - 1].toUpperCase(Locale.ROOT));
        List<ManifestVersion> all = List.of(ManifestVersion.values());
        return names.length > 2 ? last : all.get(all.indexOf(last) + 1);
    }

    @ParameterizedTest
    @MethodSource("manifests")
    void writesExpectedManifestAndNotes(Path file) throws IOException {
        String text = Files.readString(file);
        try {
            Migrated migrated = Migration.migrate(text, target(file));
            check(file, ".out", migrated.text().text());
            check(
                    file,
                    ".told",
                    migrated.notes().stream().map(note -> note.text() + "\n").collect(Collectors.joining()));
            assertThat(migrated.kept()).as("comments are kept").isTrue();
        } catch (MigrationRefusedException refused) {
            String told =
                    refused.obstacles().stream().map(MigrationCasesTest::line).collect(Collectors.joining());
            check(file, ".told", "refused\n" + told);
            assertThat(beside(file, ".out")).doesNotExist();
        }
    }

    private static String line(Obstacle obstacle) {
        return obstacle.line() + ":" + obstacle.column() + ": " + obstacle.path() + ": " + obstacle.message() + ". "
                + obstacle.hint() + "\n";
    }

    private static void check(Path file, String ending, String text) throws IOException {
        Golden.check(beside(file, ending), text);
    }

    private static Path beside(Path file, String ending) {
        return file.resolveSibling(file.getFileName().toString().replace(".yaml", ending));
    }
}
