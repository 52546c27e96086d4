package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.model.plan.DriftKind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests drift detection, reconciliation and reconcile schedules. */
final class ReconcileTest extends CommandCase {
    @Test
    void driftShowsActualAndDesiredStateAndAge() {
        cluster.plans(Samples.drift());

        assertThat(run("drift")).isEqualTo(25);
        assertThat(out())
                .contains(
                        "w-1: 1 value differs (since 2023-11-14 22:13:20Z)\n      ~ label rack: b2 → a1",
                        "a fix would set labels, annotations and taints  [labels]",
                        "1 finding, no steps.");
        assertThat(cluster.remembered).isEmpty();
    }

    @Test
    void aReconcileThatOnlyReportsEndsAsDriftFoundAndRemembersIt() {
        cluster.plans(Samples.drift());

        assertThat(run("reconcile", "-y", "--fix", "none")).isEqualTo(25);
        assertThat(out()).contains("drift found", "~ label rack: b2 → a1", "kubeone-client drift prod");
        assertThat(cluster.remembered).containsExactly(List.of("w-1/SetNodeMetadata"));

        assertThat(run("drift", "prod")).isEqualTo(25);
    }

    @Test
    void hintsAboutANamedClusterHaveTheManifestOfItsLatestRun() throws IOException {
        Files.move(folder.resolve("kubeone.yaml"), folder.resolve("my prod.yaml"));
        cluster.plans(Samples.drift().toBuilder()
                .warnings(List.of("run kubeone-client start-upgrade"))
                .build());
        assertThat(run("reconcile", "-y", "--fix", "none", "-m", "my prod.yaml"))
                .isEqualTo(25);

        assertThat(run("drift", "prod")).isEqualTo(25);

        assertThat(out().substring(out().lastIndexOf("Plan for")))
                .contains("kubeone-client start-upgrade -m 'my prod.yaml'");
    }

    @Test
    void inTheForegroundEachRoundIsALine() throws InterruptedException {
        cluster.plans(Samples.drift());
        var rounds = new Thread(() -> run("reconcile", "-y", "--every", "30s", "--fix", "none"));
        rounds.start();

        Awaitility.await().until(() -> out().contains("  drift found: "));
        rounds.interrupt();
        rounds.join();

        assertThat(out()).contains("label rack is b2, not a1");
        assertThat(out().lines().filter(line -> !line.isBlank())).hasSize(1);
    }

    @Test
    void roundsNeedAnApprovalAndTimeBetweenThem() {
        assertThat(run("reconcile", "--every", "30m")).isEqualTo(2);
        assertThat(err()).contains("add -y");
        assertThat(run("reconcile", "-y", "--every", "3s")).isEqualTo(2);
        assertThat(err()).contains("is shorter than the minimum of 30s");
    }

    @Test
    void acceptsOnlyFixableDriftKinds() {
        assertThat(run("reconcile", "-y", "--fix", "labels,nodes")).isEqualTo(2);
        assertThat(err()).contains("\"nodes\" is not a repairable kind of drift", "os, repositories");
    }

    @Test
    void aScheduleNeedsAServerThatHasThemAndTimesThatMakeSense() {
        assertThat(run("schedule", "create", "--every", "10m")).isEqualTo(2);
        assertThat(err()).contains("does not support schedules", "kubeone-client reconcile -y --every 30m");
        assertThat(run("schedule", "create", "--every", "5s")).isEqualTo(2);
        assertThat(err()).contains("is shorter than the minimum of 30s");
        assertThat(run("schedule", "create", "--cron", "0 3 * * *", "--time-zone", "Mars/Base"))
                .isEqualTo(2);
        assertThat(err()).contains("unknown time zone");
        assertThat(run("schedule", "update", "--cron", "0 3 31 2 *")).isEqualTo(2);
        assertThat(err()).contains("never fires");
        assertThat(run("schedule", "create")).isEqualTo(2);
    }

    @Test
    void theHelpListsEveryKindThatCanBeFixed() {
        assertThat(run("reconcile", "--help")).isZero();
        assertThat(out().replaceAll("\\s+", " ")).contains(DriftKind.fixableNames());
    }
}
