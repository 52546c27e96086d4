package dev.kubeone.activities.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.access.ClientCertificateRequest;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.access.PkiFiles;
import dev.kubeone.testing.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Signs with CAs that openssl generated, and verifies the result with openssl. */
class ClusterCaTest {
    private static final String EC = "ecparam -name prime256v1 -genkey";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"genrsa -traditional 2048", "genpkey -algorithm RSA", EC})
    void signsWithEveryKeyFormat(String generate) throws Exception {
        var ca = ca(generate);
        var now = Instant.now();

        var answer = new ClusterCa(ca).sign(request(3600), now);

        Files.writeString(folder.resolve("client.crt"), answer.certificate());
        assertThat(shell("openssl verify -purpose sslclient -CAfile ca.crt client.crt"))
                .contains("OK");
        assertThat(shell("openssl x509 -in client.crt -noout -subject -nameopt utf8,sep_semi_plus_space"))
                .isEqualTo("subject=O=a,b; O=#dev; CN=zoë@desk\n");
        assertThat(answer.certificateAuthority()).isEqualTo(ca.certificates());
        assertThat(answer.expiresAtMs() / 1000).isEqualTo(now.getEpochSecond() + 3600);
        assertThat(answer.limitedByCa()).isFalse();
    }

    @Test
    void aCertificateDoesNotOutliveItsCa() throws Exception {
        var answer = new ClusterCa(ca(EC)).sign(request(Duration.ofDays(400).toSeconds()), Instant.now());

        assertThat(answer.limitedByCa()).isTrue();
        assertThat(Instant.ofEpochMilli(answer.expiresAtMs()))
                .isBefore(Instant.now().plus(Duration.ofDays(31)));
    }

    @Test
    void refusesAnUnusableCa() throws Exception {
        var one = ca(EC);
        var other = ca(EC);
        var request = request(60);
        var now = Instant.now();

        assertThatThrownBy(() -> new ClusterCa(new PkiFiles.Ca(one.certificates(), other.key())).sign(request, now))
                .hasMessageContaining("ca.key is not the key of ca.crt");
        assertThatThrownBy(() -> new ClusterCa(new PkiFiles.Ca(one.certificates(), new Secret("x"))).sign(request, now))
                .hasMessageContaining("ca.key contains no unencrypted private key");
        assertThatThrownBy(() -> new ClusterCa(one).sign(request, now.plus(Duration.ofDays(31))))
                .hasMessageContaining("ca.crt expired");
    }

    private PkiFiles.Ca ca(String generate) throws Exception {
        var key = shell("openssl " + generate + " | tee ca.key");
        return new PkiFiles.Ca(
                shell("openssl req -x509 -key ca.key -subj /CN=kubernetes -days 30 | tee ca.crt"), new Secret(key));
    }

    private static ClientCertificateRequest request(long seconds) throws Exception {
        var key = KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic();
        return new ClientCertificateRequest(
                Example.manifest(),
                Base64.getEncoder().encodeToString(key.getEncoded()),
                "zoë@desk",
                List.of("a,b", "#dev"),
                seconds);
    }

    private String shell(String command) throws Exception {
        Tools.assume("openssl");
        var process = new ProcessBuilder("bash", "-o", "pipefail", "-c", command)
                .directory(folder.toFile())
                .start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        var errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(errors).isZero();
        return output;
    }
}
