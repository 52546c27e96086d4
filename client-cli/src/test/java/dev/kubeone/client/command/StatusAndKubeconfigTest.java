package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;

/** Tests commands that query a finished run. */
final class StatusAndKubeconfigTest extends CommandCase {
    @Test
    void statusAnswersFromTheRunAsTextJsonAndYaml() throws IOException {
        cluster.plans(Samples.plan(), Samples.nothingToDo());
        run("start-install", "-y");
        forget();

        assertThat(run("status", "prod")).isZero();
        assertThat(out()).contains("prod: install 1.34.4, done 100% (3 of 3 steps)");
        forget();
        assertThat(run("status", "prod", "-o", "json")).isZero();
        assertThat(json().fieldNames())
                .toIterable()
                .containsExactly("cluster", "percent", "link", "silence", "run", "server", "secondsLeft");
        forget();
        assertThat(run("status", "prod", "-o", "yaml")).isZero();
        assertThat(out()).startsWith("cluster: prod\npercent: 100\n");
    }

    @Test
    void reportsThatTheTestServerCannotList() {
        assertThat(run("list")).isEqualTo(2);
        assertThat(err()).contains("cannot list runs").contains("kubeone-client status CLUSTER");
    }

    @Test
    void theKubeconfigFileIsOwnerOnlyAndNotInAnyHistory() throws IOException {
        cluster.plans(Samples.nothingToDo());
        run("start-install", "-y");

        assertThat(run("kubeconfig", "prod", "-o", "k")).isZero();

        assertThat(folder.resolve("k")).hasContent(ScriptedCluster.SECRET);
        assertThat(Files.getPosixFilePermissions(folder.resolve("k")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(run("kubeconfig", "-m", "kubeone.yaml")).isZero();
        assertThat(out()).endsWith(ScriptedCluster.SECRET);
        assertThat(temporal.getDiagnostics()).doesNotContain(ScriptedCluster.SECRET);
    }
}
