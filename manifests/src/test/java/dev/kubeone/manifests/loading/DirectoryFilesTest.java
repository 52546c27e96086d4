package dev.kubeone.manifests.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.beside.FileRefusedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryFilesTest {
    private static final String LEAST = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: demo
            versions: {kubernetes: 1.34.4}
            cloudProvider: {none: {}}
            clusterNetwork: {cni: {external: {}}}
            controlPlane: {hosts: [{publicAddress: 203.0.113.11}]}
            """;
    private static final String POLICY = "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}\n";

    @TempDir
    private Path folder;

    private Path write(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private void refused(String path, String... words) {
        var files = new DirectoryFiles(folder.resolve("in"), folder);
        assertThatThrownBy(() -> files.read(path, 10))
                .isInstanceOf(FileRefusedException.class)
                .message()
                .contains(words);
    }

    @Test
    void pathsAreRelativeToTheManifest() throws IOException {
        write("in/sub/a", "here");
        write("next/a", "there");
        var files = new DirectoryFiles(folder.resolve("in"), folder);

        assertThat(text(files, "sub/a")).isEqualTo("here");
        assertThat(text(files, "./sub/../sub/a")).isEqualTo("here");
        assertThat(text(files, "../next/a")).isEqualTo("there");
        assertThat(text(files, folder.resolve("next/a").toString())).isEqualTo("there");
    }

    private static String text(DirectoryFiles files, String path) {
        return new String(files.read(path, 10).orElseThrow(), StandardCharsets.UTF_8);
    }

    @Test
    void reportsUnbundlableFilesOnce() throws IOException {
        write("in/large", "12345678901");
        write("secret", "x");
        Files.createSymbolicLink(folder.resolve("in/link"), folder.resolve("secret"));
        Files.createSymbolicLink(folder.resolve("in/dangling"), folder.resolve("in/gone"));

        refused("nowhere", "does not exist");
        refused("dangling", "does not exist");
        refused(".", "is a directory");
        refused("/dev/null", "is not a regular file");
        refused("large", "is 11 bytes, which exceeds the limit of 10");
        refused(
                "link",
                "points outside the manifest's directory",
                folder.resolve("secret").toString());
    }

    @Test
    void followsALinkWithinTheDirectory() throws IOException {
        write("in/real", "real");
        Files.createSymbolicLink(folder.resolve("in/link"), Path.of("real"));

        assertThat(text(new DirectoryFiles(folder.resolve("in"), folder), "link"))
                .isEqualTo("real");
    }

    @Test
    void chartsTravelAsHelmPacksThem() throws IOException {
        write("in/shop/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}\n");
        write("in/shop/templates/a.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n");
        write("in/packed.tgz", "packed");
        var manifest = write("in/kubeone.yaml", LEAST + """
                helmReleases:
                - {chart: ./shop, namespace: shop, releaseName: one}
                - {chart: ./packed.tgz, namespace: shop, releaseName: two}
                """);
        var files =
                ManifestSource.of(manifest.toString(), folder).load().files().named();

        assertThat(entries(files.text(NamedFile.helmChart(0)).orElseThrow()))
                .containsExactly("chart/Chart.yaml", "chart/templates/a.yaml");
        assertThat(content(files.text(NamedFile.helmChart(1)).orElseThrow()))
                .asString()
                .isEqualTo("packed");
        assertThat(ManifestSource.of(manifest.toString(), folder).load().files().named())
                .as("packing again is no difference")
                .isEqualTo(files);
    }

    private static byte[] content(String address) {
        assertThat(address).startsWith("data:application/gzip;base64,");
        return Base64.getDecoder().decode(address.substring(address.indexOf(',') + 1));
    }

    private static List<String> entries(String address) throws IOException {
        var names = new ArrayList<String>();
        try (var tar = new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(content(address))))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                names.add(entry.getName());
            }
        }
        return names;
    }

    @Test
    void everythingThatAManifestNamesTravelsWithIt() throws IOException {
        write("in/addons/cni.yaml", "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: cni}}\n");
        write("in/audit.yaml", POLICY);
        write("in/values.yaml", "a: 1\n");
        write("in/kubeone.yaml", LEAST + """
                addons: {path: addons}
                features: {staticAuditLog: {enable: true, config: {policyFilePath: ./audit.yaml}}}
                helmReleases:
                  - {chart: c, repoURL: "https://charts.example.com", namespace: n, values: [{valuesFile: values.yaml}]}
                  - {chart: d, repoURL: "https://charts.example.com", namespace: n, values: [{valuesFile: values.yaml}]}
                """);

        var loaded = ManifestSource.of("in/kubeone.yaml", folder).load();

        assertThat(loaded.files().sha256()).hasSize(64);
        assertThat(loaded.files().named().fields())
                .containsOnlyKeys(NamedFile.AUDIT_POLICY, NamedFile.helmValues(0, 0), NamedFile.helmValues(1, 0));
        assertThat(loaded.files().named().contents()).hasSize(2);
        assertThat(loaded.files().named().text(NamedFile.AUDIT_POLICY)).contains(POLICY);
    }

    @Test
    void reportsAllFileErrorsAtOnceWithLineNumbers() throws IOException {
        write("in/kubeone.yaml", LEAST + """
                addons: {path: nowhere}
                features: {staticAuditLog: {enable: true, config: {policyFilePath: ./audit.yaml}}}
                """);

        assertThatThrownBy(() -> ManifestSource.of("in/kubeone.yaml", folder).load())
                .isInstanceOf(ManifestRefusedException.class)
                .hasMessageContainingAll(
                        "in/kubeone.yaml:8:16: addons.path: nowhere cannot be packed: no such directory",
                        "in/kubeone.yaml:9:68: " + NamedFile.AUDIT_POLICY + ": ./audit.yaml does not exist",
                        "2 problems");
    }

    @Test
    void filesThatFitOneByOneMayBeTooLargeTogether() throws IOException {
        var random = new Random(1);
        var releases = new StringBuilder("helmReleases:\n");
        for (var n = 0; n < 7; n++) {
            var noise = random.ints(200_000, 33, 127)
                    .mapToObj(Character::toString)
                    .map(c -> c.equals("'") ? "\"" : c)
                    .collect(Collectors.joining());
            write("in/v" + n + ".yaml", "a: '" + String.join("'\nb" + n + ": '", halves(noise)) + "'\n");
            releases.append("  - {chart: c" + n + ", repoURL: 'https://charts.example.com', namespace: n, values:"
                    + " [{valuesFile: v" + n + ".yaml}]}\n");
        }
        write("in/kubeone.yaml", LEAST + releases);

        var source = ManifestSource.of("in/kubeone.yaml", folder);
        var packed = source.load().files();
        assertThatThrownBy(() -> source.fitting(packed, 1_000_000))
                .hasMessageContaining("exceeds the limit of 1000000")
                .hasMessageContaining("helmReleases[");
    }

    // The parser rejects lines longer than 100,000 characters.
    private static java.util.List<String> halves(String text) {
        return java.util.List.of(
                text.substring(0, 60_000),
                text.substring(60_000, 120_000).replaceAll("^", "x"),
                text.substring(120_000, 190_000));
    }

    @Test
    void aSecretBesideTheManifestIsSealedAndNowherePlain() throws IOException {
        write("in/enc.yaml", "key: marker-of-a-key\n");
        write(
                "in/kubeone.yaml",
                LEAST
                        + "features: {encryptionProviders: {enable: true, customEncryptionConfiguration: beside:enc.yaml}}\n");

        var loaded = ManifestSource.of("in/kubeone.yaml", folder).load();

        assertThat(loaded.secrets().none()).isFalse();
        assertThat(loaded.toString()).doesNotContain("marker-of-a-key");
    }
}
