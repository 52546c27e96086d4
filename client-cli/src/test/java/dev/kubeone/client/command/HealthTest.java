package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code status} with a manifest. */
final class HealthTest extends CommandCase {
    @Test
    void showsTablesWithoutAnyEarlierRun() {
        assertThat(run("status", "-m", "kubeone.yaml")).isZero();

        assertThat(out())
                .startsWith("prod: healthy, Kubernetes 1.34.4\n")
                .containsPattern("cp-1 +control-plane +1.34.4 +healthy")
                .containsPattern("kube-apiserver +cp-1 +1.34.4 +healthy")
                .containsPattern("cp-1 +1e +leader +3.6.5 +healthy")
                .containsPattern("coredns +2/2 +healthy")
                .containsPattern("etcd-peer +cp-1 +2096-10-02")
                .doesNotContain("front-proxy-ca");
        run("status", "-m", "kubeone.yaml", "--all");
        assertThat(out()).contains("front-proxy-ca");
    }

    @ParameterizedTest
    @CsvSource({"HEALTHY,0", "UNHEALTHY,10", "UNKNOWN,14"})
    void theWorstResultDecidesTheExitCode(Health health, int code) throws IOException {
        access.etcd = new Condition(health, "a reason");

        assertThat(run("status", "-m", "kubeone.yaml", "-o", "json")).isEqualTo(code);

        assertThat(json().path("health").asText()).isEqualTo(health.name());
        assertThat(json().at("/etcd/0/condition/reason").asText()).isEqualTo("a reason");
    }

    @Test
    void credentialsAloneSelectTheDefaultManifest() throws IOException {
        Files.writeString(folder.resolve("credentials.yaml"), "HCLOUD_TOKEN: x\n");

        assertThat(run("status", "-c", "credentials.yaml")).isZero();
        assertThat(out()).startsWith("prod: healthy");
    }

    @Test
    void onlyALocalWorkerGetsTheCallersPassphrase() throws IOException {
        Files.writeString(
                folder.resolve("kubeone.yaml"),
                MANIFEST.replace("hostname: cp-1", "hostname: cp-1\n      sshPrivateKeyPassphrase: env:PHRASE"));
        environment.put("PHRASE", "open sesame");

        Program.run(
                new String[] {"status", "-m", "kubeone.yaml"},
                console(),
                (flags, purpose) -> server().inLocalMode(new ScriptedLocalWorkers(cluster)));
        run("status", "-m", "kubeone.yaml");

        assertThat(access.checked)
                .extracting(request ->
                        request.manifest().leader().sshPrivateKeyPassphrase().replaceAll(":.*", ""))
                .containsExactly("sealed", "env");
    }

    @Test
    void refusesANameWithAManifest() {
        assertThat(run("status", "prod", "-m", "kubeone.yaml")).isEqualTo(2);
        assertThat(err()).contains("mutually exclusive");
    }
}
