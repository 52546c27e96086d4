package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.run.RunState;
import dev.kubeone.sealing.age.AgeKey;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Tier;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.QueryContracts;
import dev.kubeone.workflows.contract.ScheduledBackupWorkflow;
import io.temporal.client.WorkflowOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Monitors a worker with a real Prometheus and the configuration files that are shipped to operators. */
@Execution(CONCURRENT)
@Tag(Tier.NIGHTLY)
class MonitoringIT {
    private static final Pattern METRIC = Pattern.compile("\\bkubeone_[a-z_]+");

    /** Simulated hosts have no connections or certificates. */
    private static final Set<String> OF_REAL_HOSTS =
            Set.of("kubeone_ssh_connections", "kubeone_certificate_end_timestamp_seconds");

    @Test
    void prometheusHasTheMetricsOfAlertsAndDashboard(@TempDir Path folder) throws IOException {
        var address = "127.0.0.1:" + DevServer.freePort();
        try (var traces = new TraceReceiver();
                var prometheus = new Prometheus(folder, address);
                var site = new Site(folder, 50)) {
            site.startWorker(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", traces.address()));
            var install = site.start(ExampleCluster.named("demo", "1.33.13", 1));
            assertThat(site.result(install, 120).state()).isEqualTo(RunState.DONE);
            var upgrade = site.startUpgrade(ExampleCluster.named("demo", "1.34.4", 1));
            assertThat(site.result(upgrade, 120).state()).isEqualTo(RunState.DONE);
            assertThat(traces.received()).contains("kubeadm init", "cp-1", "ObserveHost");
            takeVerifiedBackup(site, ExampleCluster.named("demo", "1.34.4", 1));
            site.replaceWorker(Map.of("KUBEONE_MONITORING", address));
            site.awaitWorker();
            var schedule = Firings.schedule(site, ExampleCluster.named("demo", "1.34.4", 1));
            Firings.await(site, 1);
            schedule.delete();
            awaitFreeCluster(site);
            site.startUnapproved(ExampleCluster.named("demo", "1.34.4", 2));

            Awaitility.await("all metrics that the files name")
                    .atMost(Duration.ofSeconds(60))
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(told(address)).containsAll(asked()));
            Awaitility.await("Prometheus to have them")
                    .atMost(Duration.ofSeconds(30))
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(prometheus.query("kubeone_run_waiting_since_timestamp_seconds"))
                            .hasSize(1));
            assertThat(prometheus.query("cluster:kubeone_drift_findings:latest"))
                    .hasSize(1);
            assertThat(panels()).isNotEmpty().allSatisfy(prometheus::query);
            assertHealth(site, address);
        }
    }

    private static void takeVerifiedBackup(Site site, KubeOneCluster manifest) {
        var options = WorkflowOptions.newBuilder()
                .setTaskQueue(Names.SIMULATED_TASK_QUEUE)
                .setWorkflowExecutionTimeout(Duration.ofMinutes(2))
                .build();
        var request = new ScheduledBackup(manifest, 1, 0, true);
        assertThatThrownBy(() -> site.client()
                        .newWorkflowStub(ScheduledBackupWorkflow.class, options)
                        .fire(request))
                .hasStackTraceContaining("the cluster has no backup key");

        var keys = List.of(AgeKey.generate().recipient());
        site.client()
                .newWorkflowStub(QueryContracts.BackupWorkflow.class, options)
                .handle(BackupRequest.of(BackupRequest.Action.SET_RECIPIENTS, manifest, "", keys));
        var firing = site.client().newWorkflowStub(ScheduledBackupWorkflow.class, options);
        assertThat(firing.fire(request)).contains("verified");
    }

    private static void awaitFreeCluster(Site site) {
        Awaitility.await("the firings to be over")
                .atMost(Duration.ofSeconds(60))
                .until(() -> site.client()
                        .listExecutions("ExecutionStatus = 'Running' AND WorkflowId = 'cluster/demo'")
                        .findAny()
                        .isEmpty());
    }

    private static void assertHealth(Site site, String address) {
        assertThat(Prometheus.get("http://" + address + "/readyz").statusCode()).isEqualTo(200);
        site.server().kill();
        var unready = Prometheus.get("http://" + address + "/readyz");
        assertThat(unready.statusCode()).isEqualTo(503);
        assertThat(unready.body()).contains("the Temporal server at", "does not respond");
        assertThat(Prometheus.get("http://" + address + "/healthz").statusCode())
                .isEqualTo(200);
    }

    private static Set<String> told(String address) {
        return names(Prometheus.get("http://" + address + "/metrics").body());
    }

    /** Returns the metrics that the alerts and the dashboard use, except those that require real hosts. */
    private static Set<String> asked() throws IOException {
        var asked = names(Files.readString(Prometheus.FILES.resolve("alerts.yml"))
                + Files.readString(Prometheus.FILES.resolve("dashboard.json")));
        asked.removeAll(OF_REAL_HOSTS);
        return asked;
    }

    private static Set<String> names(String text) {
        var names = new TreeSet<String>();
        METRIC.matcher(text).results().forEach(match -> names.add(match.group()));
        return names;
    }

    private static List<String> panels() throws IOException {
        var dashboard = JsonMapper.builder()
                .build()
                .readTree(Prometheus.FILES.resolve("dashboard.json").toFile());
        return dashboard.findValuesAsText("expr").stream()
                .map(expression -> expression.replace("$cluster", ".*"))
                .toList();
    }
}
