package dev.kubeone.lab.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.objects.KubeObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Output and exit codes, with components of the real catalog. */
class CompareCommandTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path directory;

    @Test
    void anEqualManifestPasses() throws IOException {
        assertThat(run("metrics-server", file("upstream.yaml", yaml("metrics-server"))))
                .isZero();
        assertThat(out.toString(UTF_8).lines()).containsExactly("0 missing, 0 accepted, 0 obsolete");
    }

    @Test
    void aDifferenceInAnyOfTheFilesFails() throws IOException {
        var more = file("more.yaml", "{apiVersion: batch/v1, kind: Job, metadata: {name: migrate}}");

        assertThat(run("metrics-server", file("upstream.yaml", yaml("metrics-server")), more))
                .isOne();
        assertThat(out.toString(UTF_8)).contains("Job/migrate: workload", "1 missing");
    }

    @Test
    void theDifferencesOfComponentYamlAreAcceptedOrObsolete() throws IOException {
        var upstream = yaml("etcd-defrag").replace("\"env\":[", "\"env\":[{\"name\":\"ETCDCTL_API\",\"value\":\"3\"},");

        assertThat(run("etcd-defrag", file("upstream.yaml", upstream))).isOne();
        assertThat(out.toString(UTF_8))
                .containsSubsequence(
                        "Accepted",
                        "env ETCDCTL_API",
                        "no longer different",
                        "mount /etc/kubernetes/pki",
                        "0 missing, 1 accepted, 1 obsolete");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            canel   | a: b                                                   | unknown component "canel". Use one of: backups-restic, canal,
            coredns | a: b                                                   | coredns has no upstream manifest
            canal   | ``                                                     | upstream.yaml contains no objects
            canal   | a: [b                                                  | upstream.yaml, document 1, line 1: invalid YAML
            canal   | <html>Not Found</html>                                 | upstream.yaml, document 1, line 1
            canal   | {apiVersion: v1, kind: ConfigMap, metadata: {name: a}} | no workload found in
            """)
    void badInputGetsOneError(String component, String content, String error) throws IOException {
        assertBadInput(run(component, file("upstream.yaml", content)), error);
    }

    @Test
    void aMissingFileIsNamed() {
        var absent = directory.resolve("absent.yaml").toString();

        assertBadInput(run("canal", absent), "cannot read " + absent);
    }

    @Test
    void aChartArchiveIsNotAManifest() throws IOException {
        var chart = Files.write(directory.resolve("chart.tgz"), new byte[] {0x1f, (byte) 0x8b});

        assertBadInput(run("canal", chart.toString()), "chart.tgz is not UTF-8 text");
    }

    @Test
    void missingArgumentsShowTheUsage() {
        assertBadInput(run("canal"), "lab compare COMPONENT UPSTREAM.yaml");
    }

    private void assertBadInput(int exitCode, String error) {
        assertThat(exitCode).isEqualTo(2);
        assertThat(err.toString(UTF_8).lines()).singleElement().asString().contains(error);
        assertThat(out.size()).isZero();
    }

    private int run(String... arguments) {
        return new CompareCommand(
                        Rendered.EXAMPLES, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8))
                .run(List.of(arguments));
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    private static String yaml(String component) {
        return Rendered.of(component).objects().stream().map(KubeObject::json).collect(Collectors.joining("\n---\n"));
    }
}
