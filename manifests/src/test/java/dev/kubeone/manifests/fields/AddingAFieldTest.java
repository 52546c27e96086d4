package dev.kubeone.manifests.fields;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Verifies that the files and tests referenced in {@code docs/contributing/adding-a-field.md} exist. */
class AddingAFieldTest {
    private static final Path ROOT = Path.of("..");

    /** The page's fictional example. */
    private static final String EXAMPLE = "SnapshotsForEachRelease";

    @Test
    void theFilesThatThePageNamesAreThere() throws IOException {
        List<String> files = named("`((?:model|manifests|docs)/[^` ]+)`");

        assertThat(files)
                .hasSizeGreaterThan(8)
                .filteredOn(file -> !file.contains(EXAMPLE))
                .allSatisfy(file -> assertThat(ROOT.resolve(file)).exists());
    }

    @Test
    void theTestsThatThePageNamesAreThere() throws IOException {
        List<String> tests = named("`([A-Z][A-Za-z]+Test)`");

        assertThat(tests).hasSizeGreaterThan(10).isSubsetOf(tests());
    }

    private static List<String> tests() throws IOException {
        try (Stream<Path> model = Files.walk(Path.of("src/test/java"));
                Stream<Path> steps = Files.walk(ROOT.resolve("steps/src/test/java"));
                Stream<Path> worker = Files.walk(ROOT.resolve("worker/src/test/java"))) {
            return Stream.of(model, steps, worker)
                    .flatMap(files -> files)
                    .map(file -> file.getFileName().toString().replace(".java", ""))
                    .toList();
        }
    }

    private static List<String> named(String pattern) throws IOException {
        Matcher matcher =
                Pattern.compile(pattern).matcher(Files.readString(ROOT.resolve("docs/contributing/adding-a-field.md")));
        return matcher.results().map(found -> found.group(1)).distinct().toList();
    }
}
