package dev.kubeone.catalog.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reports what is missing from an OS family's directory. See docs/contributing/adding-an-os.md. */
class FamilyDirectoryTest {
    private static final Path FOLDERS = Path.of("src/main/resources/catalog/os");

    static List<String> folders() throws IOException {
        try (var files = Files.list(FOLDERS)) {
            return files.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("folders")
    void familyLacksNothing(String family) {
        assertThat(folder(FOLDERS.resolve(family)).lacks()).as(family).isEmpty();
    }

    @Test
    void indexListsEveryFamily() throws IOException {
        assertThat(Files.readAllLines(FOLDERS.resolve(OsCatalog.INDEX))).containsExactlyInAnyOrderElementsOf(folders());
    }

    @Test
    void systemBelongsToOneFamily() {
        assertThat(OsCatalog.shipped().names()).doesNotHaveDuplicates();
        assertThat(OsCatalog.shipped().families()).flatExtracting(OsFamily::ids).doesNotHaveDuplicates();
        assertThat(OsCatalog.shipped().familyOf("almalinux"))
                .map(OsFamily::name)
                .contains("rhel");
        assertThat(OsCatalog.shipped().familyOf("rocky"))
                .hasValueSatisfying(family ->
                        assertThat(family.calls("rockylinux", "rocky")).isTrue());
    }

    @Test
    void reportsAllMissingPartsAtOnce(@TempDir Path scratch) throws IOException {
        copy("debian", scratch);
        edit(scratch, "family.yaml", "method: packages\n", "");
        edit(scratch, "family.yaml", "file: /etc/apt/sources.list.d/kubeone-containerd.list", "");
        edit(scratch, "family.yaml", "  folder: /usr/local/share/ca-certificates\n", "");
        edit(scratch, "family.yaml", "  holdsContainerd: true\n", "");
        edit(scratch, "family.yaml", "@OS_CODENAME@", "@CODENAME@");
        edit(scratch, "family.yaml", "unitsOff: []", "unitOff: []");
        edit(scratch, "observe.sh", "held_packages() {", "held() {");
        edit(scratch, "InstallContainerd.sh", "# Effect:", "#");
        Files.delete(scratch.resolve("FindVersion.sh"));
        Files.delete(scratch.resolve("ResetHost.sh"));

        var lacks = List.of(
                "method",
                "packages.holdsContainerd",
                "packages.repositories.containerd.file",
                "packages.repositories.containerd.content (unknown placeholder @CODENAME@; valid placeholders are "
                        + RepositoryFiles.PLACEHOLDERS + ")",
                "certificates.folder",
                "unitsOff",
                "unitOff (no such field)",
                "InstallContainerd.sh: the line \"# Effect:\"",
                "FindVersion.sh",
                "observe.sh: the function held_packages",
                "ResetHost.sh with the function remove_packages");
        assertThat(folder(scratch).lacks()).containsExactlyElementsOf(lacks);
        assertThatThrownBy(() -> folder(scratch).family())
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("OS family " + scratch.getFileName() + " lacks: " + String.join("; ", lacks));
    }

    @Test
    void emptyDirectoryLacksEverything(@TempDir Path scratch) {
        assertThat(folder(scratch).lacks())
                .containsExactly(
                        "family.yaml",
                        "ConfigureRepositories.sh",
                        "InstallContainerd.sh",
                        "FindVersion.sh",
                        "InstallKubernetes.sh",
                        "PrefetchUpgrade.sh",
                        "functions.sh with the function install_packages",
                        "observe.sh with the function held_packages",
                        "ResetHost.sh with the function remove_packages");
    }

    @Test
    void fileWithoutFieldsLacksAllOfThem(@TempDir Path scratch) throws IOException {
        copy("debian", scratch);
        Files.writeString(scratch.resolve("family.yaml"), "{}\n");
        assertThat(folder(scratch).lacks())
                .containsExactly(
                        "systems",
                        "method",
                        "binDir",
                        "packages.manager",
                        "packages.format",
                        "packages.holdsContainerd",
                        "packages.programs",
                        "packages.repositories.kubernetes.file",
                        "packages.repositories.kubernetes.content",
                        "packages.repositories.containerd.file",
                        "packages.repositories.containerd.content",
                        "certificates.folder",
                        "certificates.suffix",
                        "certificates.update",
                        "unitsOff");
    }

    @Test
    void systemWithoutPackageManagerNeedsNoScriptsForOne(@TempDir Path scratch) throws IOException {
        copy("flatcar", scratch);
        assertThat(folder(scratch).family().packages()).isEmpty();
        edit(scratch, "family.yaml", "method: binaries", "method: packages");
        assertThat(folder(scratch).lacks()).contains("packages.manager", "ConfigureRepositories.sh");
    }

    @Test
    void idCannotInjectIntoScript(@TempDir Path scratch) throws IOException {
        copy("debian", scratch);
        edit(scratch, "family.yaml", "[ubuntu]", "[\"ubuntu) reboot\"]");
        assertThat(folder(scratch).lacks()).singleElement().asString().startsWith("systems.ubuntu (");
    }

    private static FamilyDirectory folder(Path path) {
        return new FamilyDirectory(path.getFileName().toString(), file -> text(path.resolve(file)));
    }

    private static Optional<String> text(Path file) {
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copy(String family, Path to) throws IOException {
        try (var files = Files.list(FOLDERS.resolve(family))) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    private static void edit(Path folder, String file, String what, String with) throws IOException {
        var text = Files.readString(folder.resolve(file));
        assertThat(text).contains(what);
        Files.writeString(folder.resolve(file), text.replace(what, with));
    }
}
