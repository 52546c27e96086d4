package dev.kubeone.manifests.loading;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.reading.ReadResult;
import dev.kubeone.manifests.writing.ManifestWriter;
import dev.kubeone.model.beside.FileText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ordinary input is accepted, and oversized input is refused before it is expanded. */
class SavedInputTest {
    private static final String MANIFEST = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: demo
            versions: {kubernetes: 1.34.4}
            cloudProvider: {none: {}}
            controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}
            """;
    private static final String ALIASES = "{a: &a " + "x".repeat(90_000) + ",\n  b: [" + "*a, ".repeat(9_000) + "]}";

    @TempDir
    private Path directory;

    private ReadResult read(String more) {
        return ManifestSource.of("kubeone.yaml", directory).read((MANIFEST + more).getBytes(UTF_8));
    }

    @Test
    void aHostFileMayBeEmptyAndHaveAColonOrAnUmlautInItsPath() {
        var read = read("""
                files:
                  - {path: /etc/cloud/cloud-init.disabled, content: ""}
                  - {path: "/etc/docker/certs.d/registry:5000/größe.crt", content: a}
                """);

        assertThat(read.problems()).isEmpty();
        var again = ManifestReader.of(ManifestWriter.yaml(ManifestWriter.unmasked(read.manifest())))
                .read();
        assertThat(again.problems()).isEmpty();
        assertThat(again.manifest().files()).isEqualTo(read.manifest().files());
    }

    @ParameterizedTest
    @CsvSource({
        "/etc/a b, contains a space",
        "etc/a, absolute path",
        "/etc/../a, without . or ..",
        "/etc/, absolute path"
    })
    void anUnusablePathIsRefusedWithItsCause(String path, String cause) {
        assertThat(read("files: [{path: '" + path + "', content: a}]").problems())
                .singleElement()
                .asString()
                .contains(cause);
    }

    @Test
    void aliasesCannotMultiplyALongText() throws IOException {
        Files.writeString(directory.resolve("values.yaml"), ALIASES);

        assertThat(List.of("{valuesFile: values.yaml}", "{inline: " + ALIASES + "}"))
                .allSatisfy(values -> assertThat(
                                read("helmReleases: [{chart: a, repoURL: 'https://example.com', namespace: a, values: ["
                                                + values + "]}]")
                                        .problems())
                        .singleElement()
                        .asString()
                        .contains("YAML aliases add more than 8,000,000 characters"));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkIsNotPartOfTheText(Charset charset) {
        assertThat(FileText.of("\uFEFFNAME=ö\n".getBytes(charset))).isEqualTo("NAME=ö\n");
    }
}
