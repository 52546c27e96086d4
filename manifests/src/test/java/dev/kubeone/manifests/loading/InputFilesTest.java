package dev.kubeone.manifests.loading;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.manifests.files.NamedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values files, addons, credentials and annotations are accepted in the forms that Helm, kubectl and KubeOne accept. */
class InputFilesTest {
    private static final String CLUSTER = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: demo
            versions: {kubernetes: 1.34.4}
            cloudProvider: {none: {}}
            controlPlane: {hosts: [{publicAddress: 192.0.2.1}]}
            """;
    private static final String MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {city: Zürich}\n";

    @TempDir
    private Path working;

    private Path write(String name, byte[] content) throws IOException {
        Files.createDirectories(working.resolve(name).getParent());
        return Files.write(working.resolve(name), content);
    }

    private Path write(String name, String text) throws IOException {
        return write(name, text.getBytes(UTF_8));
    }

    private ManifestFile load(String more) throws IOException {
        write("prod/kubeone.yaml", CLUSTER + more);
        return ManifestSource.of("prod/kubeone.yaml", working).load();
    }

    private ManifestFile withValues(String path) throws IOException {
        return load(
                "helmReleases: [{chart: a, repoURL: 'https://charts.example.com', namespace: a, values: [{valuesFile: '"
                        + path + "'}]}]");
    }

    private static String values(ManifestFile loaded) {
        return loaded.files().named().text(NamedFile.helmValues(0, 0)).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "# only a comment\n",
                "---\n",
                "null",
                "a: 1\r\n",
                "a: 1\na: 2\n",
                "a: 1\n---\nb: 2\n",
                "80: http\non: 1\n",
                "a:\t1\n",
                "{\n\t\"a\": \"x\\/y\"\n}",
                "a: &a {b: 1}\nc: {<<: *a}\n",
                "a: 123456789012345678901234567890\n"
            })
    void aValuesFileIsSentUnchanged(String text) throws IOException {
        write("prod/my values.YML", text);

        assertThat(values(withValues("my values.YML"))).isEqualTo(text);
    }

    @Test
    void aValuesFileMayBeLargeWithLongLines() throws IOException {
        var text = "dashboard: '" + "x".repeat(400_000) + "'\n";
        write("prod/values.yaml", text);

        assertThat(values(withValues("values.yaml"))).isEqualTo(text);
    }

    @Test
    void utf16IsConverted() throws IOException {
        for (var charset : List.of(UTF_16LE, UTF_16BE)) {
            write("prod/values.yaml", ("\uFEFF" + MAP).getBytes(charset));
            write("prod/addons/a.yaml", ("\uFEFF" + MAP).getBytes(charset));

            assertThat(values(withValues("values.yaml"))).isEqualTo(MAP);
            assertThat(AddonFiles.texts(working.resolve("prod/addons"))).containsEntry("a.yaml", MAP);
        }
    }

    @Test
    void anInvalidFileIsReportedWithItsLine() throws IOException {
        write("prod/values.yaml", "a: 1\nb: *missing\n");
        write("prod/addons/a.yaml", MAP.getBytes(ISO_8859_1));

        assertThatThrownBy(() -> withValues("values.yaml")).hasMessageContainingAll("values.yaml", "line 2", "missing");
        assertThatThrownBy(() -> load("addons: {path: addons}"))
                .hasMessageContaining("a.yaml is not valid UTF-8 in line 4");
    }

    @Test
    void valuesAndChartsFallBackToTheWorkingDirectory() throws IOException {
        write("prod/values.yaml", "replicas: 2\n");
        write("charts/agent/Chart.yaml", "{apiVersion: v2, name: agent, version: 0.1.0}\n");

        var loaded =
                load("helmReleases: [{chart: ./charts/agent, namespace: a, values: [{valuesFile: prod/values.yaml}]}]");

        assertThat(values(loaded)).isEqualTo("replicas: 2\n");
        assertThat(loaded.files().named().digestOf(NamedFile.helmChart(0))).isNotEmpty();
        assertThat(loaded.warnings())
                .filteredOn(warning -> warning.contains("as in KubeOne"))
                .hasSize(2);
    }

    @Test
    void theFileBesideTheManifestTakesPrecedenceWithAWarning() throws IOException {
        write("prod/values.yaml", "a: prod\n");
        write("values.yaml", "a: working\n");

        var loaded = withValues("values.yaml");

        assertThat(values(loaded)).isEqualTo("a: prod\n");
        assertThat(loaded.warnings()).anyMatch(warning -> warning.contains("KubeOne would use"));
    }

    @Test
    void aValuesFileMayBeALinkToAnotherDirectory() throws IOException {
        Files.createDirectories(working.resolve("prod"));
        Files.createSymbolicLink(working.resolve("prod/values.yaml"), write("shared/common.yaml", "a: 1\n"));

        assertThat(values(withValues("values.yaml"))).isEqualTo("a: 1\n");
    }

    @Test
    void theFilesOfAProcessAreNeverSent() {
        assertThatThrownBy(() -> withValues("/proc/self/status")).hasMessageContaining("own secrets or state");
    }

    @Test
    void aReferenceInAYamlValuesFileIsReported() throws IOException {
        write("prod/values.yaml", "db: {password: 'env:DB_PASSWORD'}\n");

        assertThat(withValues("values.yaml").warnings()).anyMatch(warning -> warning.contains("receives as text"));
    }

    @Test
    void onlyFilesThatAreAppliedAreReadAndSent() throws IOException {
        write("prod/addons/my site/A.YAML", MAP);
        write("prod/addons/my site/empty.yml", "");
        write("prod/addons/my site/.old.yaml", MAP);
        write("prod/addons/my site/kustomize/patch.yaml", "- op: remove\n");
        write("prod/addons/logo.png", new byte[] {(byte) 0x89, 0});
        Files.createSymbolicLink(
                working.resolve("prod/addons/linked"),
                write("shared/b.json", MAP).getParent());
        Files.createSymbolicLink(working.resolve("prod/addons/my site/loop"), working.resolve("prod/addons"));

        var loaded = load("addons: {path: addons}");

        assertThat(AddonFiles.texts(working.resolve("prod/addons")))
                .containsOnlyKeys("linked/b.json", "my site/A.YAML", "my site/empty.yml");
        assertThat(AddonsBundle.directories(working.resolve("prod/addons"))).containsExactly("linked", "my site");
        assertThat(loaded.warnings()).anyMatch(warning -> warning.contains("hidden file my site/.old.yaml"));
    }

    @Test
    void aBrokenLinkIsAnErrorBecauseItsObjectsWouldBePruned() throws IOException {
        write("prod/addons/a.yaml", MAP);
        Files.createSymbolicLink(working.resolve("prod/addons/b.yaml"), working.resolve("gone.yaml"));

        assertThatThrownBy(() -> load("addons: {path: addons}"))
                .hasMessageContaining("b.yaml is a broken symbolic link");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# comment\n", "---\n", "\uFEFF\r\n"})
    void aCredentialsFileMayHaveNoEntries(String text) throws IOException {
        write("credentials.yaml", text);

        assertThat(CredentialCheck.read("credentials.yaml", working)).isEmpty();
    }

    @Test
    void aCredentialIsNeverChangedByItsEncoding() throws IOException {
        write("wide.yaml", "\uFEFFA: mark3r-ü\r\n".getBytes(UTF_16LE));
        write("latin.yaml", "A: mark3r-ü\n".getBytes(ISO_8859_1));

        assertThat(CredentialCheck.read("wide.yaml", working)).containsEntry("A", "mark3r-ü");
        assertThatThrownBy(() -> CredentialCheck.read("latin.yaml", working))
                .hasMessageContaining("is not valid UTF-8 in line 1")
                .hasMessageNotContaining("mark3r");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A:\u00a0mark3r\n", "A:\u00a0mark3r\nB: mark3r\n"})
    void aNoBreakSpaceInACredentialsFileIsNamed(String text) throws IOException {
        write("credentials.yaml", text);

        assertThatThrownBy(() -> CredentialCheck.read("credentials.yaml", working))
                .hasMessageContaining("Line 1 has a no-break space")
                .hasMessageNotContaining("mark3r");
    }

    @Test
    void anAnnotationMayHaveSeveralLines() throws IOException {
        var worker = "staticWorkers:\n  hosts:\n  - publicAddress: 192.0.2.2\n    annotations:\n      description: ";

        assertThat(load(worker + "|\n        one\n        two\n")
                        .manifest()
                        .staticWorkers()
                        .hosts()
                        .get(0)
                        .annotations())
                .containsEntry("description", "one\ntwo\n");
        assertThatThrownBy(() -> load(worker + "\"\\e[2J\"\n")).hasMessageContaining("without control characters");
    }
}
