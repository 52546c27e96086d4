package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.catalog.os.PackageManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * OS-specific details belong in the family's directory. Java code and generic host scripts must not refer to a family.
 */
class OsFamilyNamesTest {
    private static final Path CHECKOUT = Path.of("..");
    private static final List<String> MODULES = List.of(
            "catalog",
            "model",
            "manifests",
            "hosts",
            "transfer",
            "workflows",
            "steps",
            "activities",
            "worker",
            "client",
            "client-cli");
    /** Family-specific binaries and directories, in addition to the package managers in the catalog. */
    private static final List<String> TOOLS =
            List.of("dpkg", "rpm", "yum", "zypper", "versionlock", "update-ca-certificates", "update-ca-trust");

    @Test
    void codeNamesNoFamilyAndNoPackageManager() {
        // Example values in a manifest or in documentation do not affect behavior.
        var name = Pattern.compile("(?<!like = )(?<!: )\"(" + words(Stream.empty()) + ")\"");
        assertThat(MODULES)
                .flatExtracting(module -> lines(
                        CHECKOUT.resolve(module + "/src/main/java"),
                        ".java",
                        line -> !line.startsWith("*") && name.matcher(line).find()))
                // A bundle is created without a host, so Java has a reader for each format of repository index.
                .singleElement()
                .asString()
                .contains("BundleSystem.java", "format.equals(\"deb\")");
    }

    @Test
    void scriptsForAnyHostNameNoFamilyAndNoPackageManager() {
        var name = Pattern.compile("(?<![a-z])(" + words(TOOLS.stream()) + ")(?![a-z])");
        assertThat(lines(
                        CHECKOUT.resolve("steps/src/main/java"),
                        ".sh",
                        line -> !line.startsWith("#") && name.matcher(line).find()))
                .isEmpty();
    }

    @Test
    void everyModuleIsChecked() {
        assertThat(MODULES)
                .allSatisfy(module ->
                        assertThat(CHECKOUT.resolve(module + "/src/main/java")).isDirectory());
        assertThat(words(Stream.empty())).contains("debian", "rocky", "apt", "dnf");
    }

    private static String words(Stream<String> more) {
        var families = OsCatalog.shipped().families();
        var own = families.stream()
                .flatMap(family -> Stream.of(
                                Stream.of(family.name()),
                                family.systems().stream().map(system -> system.name()),
                                family.ids().stream(),
                                family.packages().map(PackageManager::name).stream(),
                                family.packages().map(PackageManager::format).stream())
                        .flatMap(words -> words));
        return Stream.concat(own, more).distinct().map(Pattern::quote).collect(Collectors.joining("|"));
    }

    /** Returns the locations of the matching lines. */
    private static List<String> lines(Path folder, String suffix, Predicate<String> wanted) {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .flatMap(file -> lines(file, wanted))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<String> lines(Path file, Predicate<String> wanted) {
        try {
            var lines = Files.readAllLines(file);
            return IntStream.range(0, lines.size())
                    .filter(n -> wanted.test(lines.get(n).strip()))
                    .mapToObj(n -> file + ":" + (n + 1) + ": " + lines.get(n).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
