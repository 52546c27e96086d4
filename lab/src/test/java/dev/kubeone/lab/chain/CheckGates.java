package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.lab.StepRunner;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.workloads.CheckHttp;
import dev.kubeone.steps.workloads.CheckJob;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The gates of a manifest: HTTP checks of a Service through the API server, and Jobs from CronJobs. */
final class CheckGates extends Scenario {
    private static final String CRON_JOB = """
            {apiVersion: batch/v1, kind: CronJob, metadata: {name: %s}, spec: {suspend: true, schedule: "@yearly",
             jobTemplate: {metadata: {labels: {team: shop}}, spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never,
               containers: [{name: smoke, image: "docker.io/library/busybox:1.35", command: ["%s"]}]}}}}}}
            """;
    private static final String METRICS = "http://kube-dns.kube-system.svc:9153/metrics";

    private StepRunner steps;

    @Override
    void run() {
        create(CRON_JOB.formatted("smoke", "true") + "---\n" + CRON_JOB.formatted("broken", "false"));
        try (var runner = new StepRunner(cluster.name(), cluster.manifest(), lab.folder())) {
            steps = runner;
            assertThat(http(METRICS, 200, 30)).isEqualTo(METRICS + " returned 200, 2 times in a row");
            assertThat(http(METRICS + "-of-nothing", 404, 30)).contains("returned 404");
            assertShut(
                    () -> http("http://nowhere.default.svc/", 200, 3),
                    "gate shop: http://nowhere.default.svc/ returned 404, expected 200, since ");

            assertThat(List.of(job("smoke"), job("smoke"))).containsOnly("Job default/gate-testrun1-smoke-1 succeeded");
            assertThat(
                            kubectl(
                                    "get jobs -l app.kubernetes.io/managed-by=kubeone,team=shop -o jsonpath='{.items[*].spec.ttlSecondsAfterFinished}'"))
                    .isEqualTo("86400");
            assertShut(() -> job("broken"), "gate broken: Job default/gate-testrun1-broken-1", "BackoffLimitExceeded");
            assertShut(() -> job("broken"), "gate broken: Job default/gate-testrun1-broken-2");
            assertThatThrownBy(() -> job("nothing"))
                    .hasMessageContainingAll("CronJob default/nothing", "the CronJob does not exist");
        }
        kubectl("delete cronjobs,jobs --all");
    }

    private static void assertShut(Runnable gate, String... why) {
        assertThatThrownBy(gate::run).isInstanceOfSatisfying(OperatorException.class, e -> {
            assertThat(e.failure().kind()).isEqualTo(FailureKind.WAITING_FOR_DECISION);
            assertThat(e.failure().why()).contains(why);
        });
    }

    private String http(String url, int expected, int seconds) {
        var inputs = new TreeMap<>(Map.of("NAME", "shop", "URL", url, "EXPECT", String.valueOf(expected)));
        inputs.putAll(Map.of("DOMAIN", "cluster.local", "PASSES", "2", "INTERVAL_SECONDS", "1"));
        inputs.put("LIMIT_SECONDS", String.valueOf(seconds));
        return steps.run(new CheckHttp(), "cluster", inputs).message();
    }

    private String job(String cronJob) {
        var inputs = Map.of("NAME", cronJob, "NAMESPACE", "default", "CRON_JOB", cronJob, "LIMIT_SECONDS", "90");
        return steps.run(new CheckJob(), "cluster", inputs).message();
    }
}
