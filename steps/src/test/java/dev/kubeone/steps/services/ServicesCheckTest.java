package dev.kubeone.steps.services;

import static dev.kubeone.steps.services.ServicesCheck.SERVICES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServicesCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root);
    }

    /** Columns: curl's exit code, its time to connect, what kube-proxy's iptables-save does, and the verdict. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "23 | 0.000 | true | false",
                "28 | 0.000 | return 1 | false",
                "28 | 0.001 | true | false",
                "28 | 0.000 | echo -A OUTPUT -j KUBE-SERVICES; echo -A KUBE-SERVICES -d 10.96.0.1/32 -j X | false",
                "28 | 0.000 | echo -A OUTPUT -j KUBE-SERVICES; echo -A KUBE-SERVICES -d 10.96.0.10/32 -j X | true",
                "7  | 0.000 | echo -A OUTPUT -j KUBE-SERVICES; echo -A KUBE-SVC-X -d 10.96.0.1/32 -j KUBE-MARK-MASQ | true",
                "7  | 0.000 | echo -A KUBE-SERVICES -d 10.96.0.1/32 -j X | true"
            })
    void rulesAreMissingOnlyIfTheyWereRead(int curl, String connected, String save, boolean missing) {
        host.node()
                .command("pgrep", "echo 1")
                .command("timeout", "if [[ $2 == nsenter ]]; then " + save + "; else command timeout \"$@\"; fi")
                .command(
                        "curl",
                        "case $* in *proxyMode) echo iptables ;; *time_connect*) echo " + connected + " ;; *) return "
                                + curl + " ;; esac");

        assertThat(host.observe(SERVICES).rulesMissing().isPresent()).isEqualTo(missing);
        assertThat(host.messages().stream().anyMatch(text -> text.startsWith("could not check Services")))
                .isEqualTo(!missing);
    }

    @Test
    void aNewHostNeedsARouteToServices() {
        assertThat(host.observe(SERVICES).unrouted()).containsExactly("10.96.0.0/12");
        assertThat(host.messages()).anyMatch(text -> text.startsWith("ServicesRouted: "));
    }
}
