package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The compiler checks nullness only in marked packages. See the NullAway options in pom.xml. */
class NullMarkedTest {
    private static final Path PROJECT = Path.of("..");

    @Test
    void everyPackageOfEveryModuleIsCheckedForNulls() throws IOException {
        var packages = packages();

        assertThat(packages).hasSizeGreaterThan(50);
        assertThat(packages)
                .as("packages without @NullMarked in their package-info.java")
                .filteredOn(folder -> !marked(folder))
                .isEmpty();
    }

    private static List<Path> packages() throws IOException {
        try (var modules = Files.list(PROJECT)) {
            return modules.map(module -> module.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .flatMap(NullMarkedTest::files)
                    .filter(file -> file.toString().endsWith(".java"))
                    .map(Path::getParent)
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    private static Stream<Path> files(Path folder) {
        try (var files = Files.walk(folder)) {
            return files.toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean marked(Path folder) {
        var info = folder.resolve("package-info.java");
        try {
            return Files.exists(info) && Files.readString(info).contains("\n@NullMarked\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
