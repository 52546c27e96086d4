package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.compat.Dialect;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@code certificates} and the arguments of {@code rotate}. */
final class CredentialCommandsTest extends KubeOneCase {

    @ParameterizedTest
    @EnumSource
    void listShowsExpiryIssuerAndNamesWithoutControlCodes(Dialect dialect) {
        assertThat(run(dialect, "certificates list")).isZero();

        assertThat(out())
                .containsPattern(
                        "cp-1 +/etc/kubernetes/pki/apiserver.crt +2001-09-09 01:46:40Z +expired +CN=kube-apiserver +CN=kubernetes +api.example.com")
                .doesNotContain("\033");
    }

    @Test
    void anUnreadableHostIsReportedBesideTheOthers() throws IOException {
        access.installed = false;

        assertThat(client("certificates list -o json")).isEqualTo(14);

        assertThat(json().at("/certificates/0/issuer").asText()).isEqualTo("CN=kubernetes");
        assertThat(err()).contains("could not check cp-2: connection refused");
    }

    @ParameterizedTest
    @CsvSource({
        "rotate cas,unknown credential cas",
        "rotate ca --to end,unknown phase end",
        "rotate ca --to drop --rollback,cannot be combined",
        "rotate encryption-key --restart-workloads,applies only to ca",
        "apply --rotate-encryption-key --remove-hosts,cannot be combined"
    })
    void invalidArgumentsAreUsageErrors(String line, String why) {
        assertThat(client(line)).isEqualTo(2);
        assertThat(err()).contains(why);
    }
}
