package dev.kubeone.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renders the workers' chart. HelmChartE2E runs it. */
class WorkerChartTest {
    private static final Path CHART = Path.of("../deploy/chart/kubeone-worker");
    private static final String VALUES = """
            image: {repository: registry.example.org/worker}
            temporal: {address: "temporal:7233"}
            workerKeySecret: keys
            sshSecret: ssh
            allowedSigners: ['ci namespaces="kubeone:view" ssh-ed25519 AAAA', 'bob ssh-ed25519 BBBB']
            snapshots: {bucket: "s3://backups/prod"}
            """;

    @TempDir
    private Path directory;

    @Test
    void rendersTheImageOfThisReleaseWithABucketAndOneLineForEachSigner() throws IOException {
        var version = Files.readString(Path.of("../pom.xml")).replaceFirst("(?s).*?<version>(.*?)</version>.*", "$1");

        assertThat(render(VALUES))
                .contains("image: \"registry.example.org/worker:" + version + "\"", "value: \"s3://backups/prod\"")
                .contains("\"ci namespaces=\\\"kubeone:view\\\" ssh-ed25519 AAAA\\nbob ssh-ed25519 BBBB\\n\"")
                .doesNotContain("persistentVolumeClaim", "serviceAccountName");
    }

    @Test
    void runsUnderTheGivenServiceAccount() throws IOException {
        assertThat(render(VALUES + "serviceAccountName: backups\n"))
                .contains("\n      serviceAccountName: \"backups\"\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image           | {}                                     | set image.repository
            temporal        | {}                                     | set temporal.address
            workerKeySecret | '""'                                   | set workerKeySecret
            sshSecret       | '""'                                   | set sshSecret
            allowedSigners  | []                                     | set allowedSigners to a list
            allowedSigners  | bob ssh-ed25519 BBBB                   | set allowedSigners to a list
            snapshots       | {}                                     | set exactly one of
            snapshots       | {bucket: "s3://a/b", existingClaim: c} | set exactly one of
            snapshots       | {bucket: "file:/tmp"}                  | must have the form s3://
            """)
    void rejectsMissingAndInvalidValues(String key, String value, String message) {
        var values = VALUES.replaceFirst("(?m)^" + key + ":.*", key + ": " + value);

        assertThatThrownBy(() -> render(values)).hasMessageContaining(message);
    }

    private String render(String values) throws IOException {
        assertThat(NativeHelm.whyNot()).isEmpty();
        var file = Files.writeString(directory.resolve("values.yaml"), values);
        return new Helm(CHART).template().withValuesFile(file).call();
    }
}
