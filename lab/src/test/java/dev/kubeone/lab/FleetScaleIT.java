package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.run.RolloutSize;
import dev.kubeone.model.fleet.ClusterProgress.State;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.testing.Tier;
import dev.kubeone.workflows.connection.WorkflowJson;
import dev.kubeone.workflows.contract.Names;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Upgrades many simulated clusters at two sites while a worker and the server are killed, and reports what that takes. */
@Isolated("it is a benchmark")
@Tag(Tier.RELEASE)
class FleetScaleIT {
    private static final List<String> SITES = List.of("east", "west");

    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void eachClusterIsUpgradedExactlyOnce(int clusters, @TempDir Path folder) throws IOException {
        try (var fleet = new SimulatedFleet(folder)) {
            SITES.forEach(fleet::startWorker);
            want(fleet, clusters, "1.34.3", "0");
            rollOut(fleet, () -> {});
            want(fleet, clusters, "1.35.4", "10s");
            var peaks = new ArrayList<Long>();

            var took = rollOut(fleet, () -> {
                fleet.await("many", status -> done(status) >= clusters / 10 && running(status));
                peaks.add(peakMiB(fleet.worker("east")));
                fleet.startWorker("east");
                fleet.await("many", status -> done(status) >= clusters * 4 / 10 && running(status));
                fleet.restartServer();
            });

            SITES.forEach(site -> peaks.add(peakMiB(fleet.worker(site))));
            var rollout = fleet.temporal().newUntypedWorkflowStub("fleet/many");
            var history = rollout.describe().getWorkflowExecutionInfo();
            System.out.printf(
                    "%d clusters: %d s, %d events, %d KiB of history, workers of %s MiB%n",
                    clusters,
                    took.toSeconds(),
                    history.getHistoryLength(),
                    history.getHistorySizeBytes() / 1024,
                    peaks);
            for (var cluster : rollout.getResult(RolloutStatus.class).clusters()) {
                var id = Names.clusterWorkflow(cluster.cluster());
                var run = fleet.temporal().newUntypedWorkflowStub(id).getResult(RunStatus.class);
                assertThat(run.state()).as(id).isEqualTo(RunState.DONE);
                assertThat(run.action()).as(id).contains("upgrade", "1.35.4");
                assertThat(fleet.temporal().listExecutions("WorkflowId = '" + id + "'"))
                        .as("its install and its upgrade")
                        .hasSize(2);
            }
            assertWithinEstimate(fleet);
            assertThat(peaks).allMatch(peak -> peak < 1024);
        }
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void theLongestUpgradeOfLargeClustersStaysWithinTheEstimate(@TempDir Path folder) {
        try (var fleet = new SimulatedFleet(folder)) {
            fleet.startWorker("east");
            for (var version : List.of("1.33.13", "1.37.2")) {
                fleet.fleet(
                        "many",
                        "east",
                        "- {name: all, concurrency: 2, soak: 2s, clusters: " + fleet.clusters(2, 30, version) + "}\n");
                rollOut(fleet, () -> {});
                assertWithinEstimate(fleet);
            }
        }
    }

    private static void assertWithinEstimate(SimulatedFleet fleet) {
        var history = fleet.temporal().fetchHistory("fleet/many").getHistory();
        var input = history.getEvents(0)
                .getWorkflowExecutionStartedEventAttributes()
                .getInput()
                .getPayloads(0);
        var estimate = RolloutSize.historyBytes(
                WorkflowJson.dataConverter().fromPayload(input, FleetRequest.class, FleetRequest.class));
        System.out.printf(
                "history of %d KiB, estimated at %d KiB%n", history.getSerializedSize() / 1024, estimate / 1024);
        assertThat((long) history.getSerializedSize()).isLessThan(estimate);
    }

    private static Duration rollOut(SimulatedFleet fleet, Runnable meanwhile) {
        try (var client = fleet.start(SimulatedFleet.OWNER, "fleet", "apply", "-y")) {
            SimulatedSite.patiently("the start").until(() -> client.text().contains("Planning") || !client.alive());
            meanwhile.run();
            return client.await(Duration.ofMinutes(30)).mustSucceed().took();
        }
    }

    private static long done(RolloutStatus status) {
        return status.clusters().stream()
                .filter(cluster -> cluster.state() == State.DONE)
                .count();
    }

    private static boolean running(RolloutStatus status) {
        return status.clusters().stream().anyMatch(cluster -> cluster.state() == State.RUNNING);
    }

    /** The waves have 10, 30 and 60 percent of the clusters. */
    private static void want(SimulatedFleet fleet, int clusters, String version, String soak) {
        var waves = new StringBuilder();
        for (var n = 0; n < clusters; n++) {
            if (n == 0 || n == clusters / 10 || n == clusters * 4 / 10) {
                waves.append("- name: from-" + n + "\n  concurrency: 10\n  soak: " + soak + "\n  clusters:\n");
            }
            fleet.cluster("c-" + n, SITES.get(n % 2), "10.0.0." + (n + 1), version, "");
            waves.append("  - manifest: c-" + n + ".yaml\n");
        }
        fleet.fleet("many", "east", waves.toString());
    }

    private static long peakMiB(Program worker) {
        try (var lines = Files.lines(Path.of("/proc/" + worker.pid() + "/status"))) {
            return lines.filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
