package dev.kubeone.steps.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import dev.kubeone.steps.Example;
import dev.kubeone.testing.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script on a directory that stands for a control plane, with a function in place of curl. */
class HostHealthScriptTest {
    @TempDir
    private Path root;

    @BeforeEach
    void writeManifests() throws IOException {
        var manifests = Files.createDirectories(root.resolve("kubernetes/manifests"));
        for (var name : List.of("kube-apiserver", "kube-scheduler", "etcd")) {
            Files.writeString(
                    manifests.resolve(name + ".yaml"), "    image: registry.example:5000/" + name + ":v1.34.4\n");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '"', textBlock = """
            printf 'ok\\n200'                                    ~ HEALTHY   ~ ""
            printf '[+]ping ok\\n[-]etcd failed: withheld\\n500' ~ UNHEALTHY ~ /readyz returned 500; failed checks: etcd
            echo 'curl: (7) Failed to connect'; return 7         ~ UNHEALTHY ~ connection refused
            printf 'curl: (28) Timed out\\n\\n000'; return 28    ~ UNKNOWN   ~ Timed out
            return 127                                           ~ UNKNOWN   ~ curl exited with code 127
            printf 'denied\\n401'                                ~ UNKNOWN   ~ /readyz returned 401
            [[ $* == *--cert* ]] && echo 200 || echo 401         ~ HEALTHY   ~ ""
            """)
    void onlyDirectEvidenceMakesAnApiServerUnhealthy(String curl, Health health, String reason) throws Exception {
        encryptWith("secretbox");
        var report = report(curl);

        assertThat(report.condition("kube-apiserver")).isEqualTo(new Condition(health, reason));
        assertThat(report.version("kube-apiserver")).isEqualTo("1.34.4");
        assertThat(report.condition("kube-controller-manager").reason())
                .endsWith("kube-controller-manager.yaml is missing");
    }

    @Test
    void anApiServerThatWritesPlaintextSaysSo() throws Exception {
        assertThat(report("echo 200").condition("kube-apiserver").reason()).contains("plaintext");
        encryptWith("identity");
        assertThat(report("echo 200").condition("kube-apiserver").reason()).contains("plaintext");
    }

    private void encryptWith(String provider) throws IOException {
        var file = Files.writeString(root.resolve("keys"), "providers:\n  - " + provider + ": {}\n  - aescbc: {}\n");
        Files.writeString(
                root.resolve("kubernetes/manifests/kube-apiserver.yaml"),
                "    - --encryption-provider-config=" + file + "\n",
                StandardOpenOption.APPEND);
    }

    @Test
    void anEtcdThatTimesOutIsUnknown() throws Exception {
        assertThat(report("echo 'curl: (28) Timed out'; return 28").etcd().health())
                .isEqualTo(Condition.unknown("its status request failed: Timed out"));
    }

    @Test
    void printsCertificatesWithoutTheirKeys() throws Exception {
        Tools.assume("openssl");
        Files.createDirectories(root.resolve("kubernetes/pki/etcd"));
        Files.createDirectories(root.resolve("kubelet/pki"));
        bash("""
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -keyout key -out crt \
                  -subj /O=system:nodes/CN=system:node:ip-1 2>/dev/null
                cat crt key > kubelet/pki/kubelet-client-current.pem
                echo "    client-certificate-data: $(base64 -w 0 crt)" > kubernetes/admin.conf
                echo "    client-key-data: $(base64 -w 0 key)" >> kubernetes/admin.conf
                echo broken > kubernetes/pki/etcd/peer.crt
                touch kubernetes/kubelet.conf
                """);

        var report = report("return 7");

        assertThat(report.nodeName()).isEqualTo("ip-1");
        assertThat(report.toString())
                .doesNotContain(Files.readAllLines(root.resolve("key")).get(2));
        assertThat(report.certificateNames()).containsExactly("admin.conf", "etcd-peer", "kubelet-client");
        var unparsed = Condition.unknown("it cannot be parsed");
        var soon = new Condition(Health.HEALTHY, "expires within 30 days");
        assertThat(conditions(report, 0)).containsExactly(Condition.HEALTHY, unparsed, Condition.HEALTHY);
        assertThat(conditions(report, 340)).containsExactly(soon, unparsed, soon);
        assertThat(conditions(report, 345).get(0).health()).isEqualTo(Health.UNHEALTHY);
        assertThat(conditions(report, 366)).startsWith(Condition.unhealthy("expired"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            active   ~ success   ~ 1 hour  ~ 9 days   ~ HEALTHY
            active   ~ success   ~ 9 days  ~ 25 hours ~ HEALTHY
            active   ~ success   ~ 9 days  ~ 49 hours ~ UNHEALTHY it is overdue
            active   ~ exit-code ~ 9 days  ~ 1 hour   ~ UNHEALTHY its last run failed
            inactive ~ success   ~ 9 days  ~ 1 hour   ~ UNHEALTHY the timer is not active
            """)
    void theUpkeepTimerMustWork(String state, String result, String activeFor, String snapshotAge, String expected)
            throws Exception {
        bash("mkdir kubeone kubeone-snapshots; echo demo >kubeone/cluster; touch -d '%s ago' kubeone-snapshots/a.db"
                .formatted(snapshotAge));
        var systemctl = """
                timeout() {
                  case $* in
                    *.timer) printf 'ActiveState=%s\\nActiveEnterTimestamp=%%s\\n' "$(date -u -d '%s ago' '+%%a %%F %%T UTC')" ;;
                    *.service) echo Result=%s ;;
                    *) return 124 ;;
                  esac
                }
                """.formatted(state, activeFor, result);

        var condition = report("return 7", systemctl).condition("upkeep");

        assertThat(condition.health() + " " + condition.reason()).startsWith(expected);
    }

    private static List<Condition> conditions(HostReport report, int daysLater) {
        return CertificateHealth.of(report, Instant.now().plus(Duration.ofDays(daysLater)))
                .map(ClusterHealth.Certificate::condition)
                .toList();
    }

    private HostReport report(String curl) throws Exception {
        return report(curl, "timeout() { return 124; }\n");
    }

    private HostReport report(String curl, String timeout) throws Exception {
        var script = HealthObserver.SCRIPT
                .withoutPrelude()
                .replace("/etc/kubernetes", root + "/kubernetes")
                .replace("/var/lib/kube", root + "/kube");
        var output = bash("CONTROL_PLANE=true\n" + timeout + "curl() { " + curl + "; }\n" + script);
        return HostReport.of(Example.controlPlane("cp-1", "192.0.2.1"), true, output);
    }

    private String bash(String script) throws Exception {
        var process = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
