package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.client.Samples;
import dev.kubeone.client.run.PkiArchive;
import dev.kubeone.manifests.loading.ManifestSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyFactory;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code kubeconfig}, {@code kubeconfig generate} and the backup archive. */
final class ClusterCredentialsTest extends CommandCase {
    @Test
    void kubeconfigDefaultsToTheManifestInTheWorkingDirectory() throws IOException {
        Files.writeString(folder.resolve("credentials.yaml"), "HCLOUD_TOKEN: x\n");

        assertThat(run("kubeconfig", "-c", "credentials.yaml")).isZero();
        assertThat(out()).isEqualTo(ScriptedCluster.SECRET);
    }

    @Test
    void aClusterNamedGenerateIsReachableAfterTwoDashes() throws IOException {
        Files.writeString(folder.resolve("kubeone.yaml"), MANIFEST.replace("name: prod", "name: generate"));
        cluster.plans(Samples.nothingToDo());
        run("start-install", "-y");
        Files.delete(folder.resolve("kubeone.yaml"));
        forget();

        assertThat(run("kubeconfig", "--", "generate")).isZero();
        assertThat(out()).isEqualTo(ScriptedCluster.SECRET);
    }

    @Test
    void generateSendsOnlyThePublicKey() throws Exception {
        assertThat(run("kubeconfig", "generate", "--cn", "ana: #1", "--on", "a,b", "--on", "c", "--ttl", "1h30m"))
                .isZero();

        var request = access.signed.get(0);
        assertThat(request.groups()).containsExactly("a,b", "c");
        assertThat(request.lifetimeSeconds()).isEqualTo(5400);
        var config = new YAMLMapper().readTree(out());
        assertThat(config.path("current-context").asText()).isEqualTo("ana: #1@prod");
        assertThat(config.at("/clusters/0/cluster/server").asText()).isEqualTo("https://192.0.2.10:6443");
        var pem = new String(
                Base64.getDecoder()
                        .decode(config.at("/users/0/user/client-key-data").asText()),
                UTF_8);
        var rsa = KeyFactory.getInstance("RSA");
        var secret = (RSAPrivateKey) rsa.generatePrivate(
                new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""))));
        var sent = (RSAPublicKey)
                rsa.generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(request.publicKey())));
        assertThat(sent.getModulus()).isEqualTo(secret.getModulus());
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubeconfig generate -s -m other.yaml -o k", "kubeconfig -m other.yaml -o k generate -s"})
    void superAdminHasKubeOnesDefaults(String command) throws IOException {
        Files.move(folder.resolve("kubeone.yaml"), folder.resolve("other.yaml"));

        assertThat(run(command.split(" "))).isZero();

        var request = access.signed.get(0);
        assertThat(request.user()).endsWith("@desk");
        assertThat(request.groups()).containsExactly("system:masters");
        assertThat(request.lifetimeSeconds()).isEqualTo(3600);
        assertOwnerOnly(folder.resolve("k"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--cn ana",
                "-s --on dev",
                "--on=",
                "-s --ttl 0",
                "-s --ttl=-1h",
                "-s --ttl 1y",
                "-s --ttl 999999d"
            })
    void generateRefusesInvalidFlags(String flags) {
        assertThat(run(("kubeconfig generate " + flags).split(" "))).isEqualTo(2);
        assertThat(access.signed).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"8760h,31536000", "1.5h,5400", "1h0m0s,3600", "+90s,90", "2500ms,2", "7d,604800"})
    void lifetimesAreGoDurations(String text, long seconds) {
        assertThat(DurationOptions.lifetime("--ttl", text)).hasSeconds(seconds);
    }

    @Test
    void theArchiveReplacesAReadableFileWithAPrivateOne() throws IOException {
        var file = Files.writeString(folder.resolve("prod.tar.gz"), "old");

        archive(file);

        assertThat(file).hasContent(ScriptedAccess.ARCHIVE);
        assertOwnerOnly(file);
        assertThat(temporal.getDiagnostics()).doesNotContain(ScriptedAccess.ARCHIVE);
    }

    @Test
    void aFailureKeepsThePreviousArchive() throws IOException {
        var file = Files.writeString(folder.resolve("prod.tar.gz"), "old");
        assertThatThrownBy(() -> archive(folder.resolve("missing/a"))).hasMessageContaining("directory does not exist");
        access.installed = false;

        assertThatThrownBy(() -> archive(file)).hasMessageContaining("no CA");
        assertThat(file).hasContent("old");
    }

    private void archive(Path file) {
        try (var server = server()) {
            new PkiArchive(server)
                    .write(ManifestSource.of("kubeone.yaml", folder).load().manifest(), file);
        }
    }

    private static void assertOwnerOnly(Path file) throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }
}
