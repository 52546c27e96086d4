package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rolls a file out to two clusters of one host each. */
@OnLabHosts
@Tag(Tier.LIFECYCLE)
class FleetE2E {
    private static final String FILE = "files: [{path: /etc/rolled-out, content: new}]\n";
    private static final String WORKLOAD = """
            apply -f - <<'END'
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
              template: {metadata: {labels: {app: web}}, spec: {tolerations: [{operator: Exists}],
                volumes: [{name: flags, hostPath: {path: /var/tmp}}],
                containers: [{name: web, image: "docker.io/library/busybox:1.35", command: [sleep, "3600"],
                  volumeMounts: [{name: flags, mountPath: /flags}],
                  readinessProbe: {periodSeconds: 1, exec: {command: [test, "!", -e, /flags/broken]}}}]}}}}
            END
            """;

    @Test
    void aWorkloadThatBreaksDuringTheSoakTimeKeepsTheNextClusterUntouched() {
        try (var lab = new LabCluster(2, 0, Map.of())) {
            var hosts = lab.hosts();
            var first = cluster(lab, "first", hosts.controlPlane(1));
            var second = cluster(lab, "second", hosts.controlPlane(2));
            var file = fleet(
                    lab, "- {name: all, concurrency: 2, clusters: [{manifest: first.yaml}, {manifest: second.yaml}]}");
            System.out.println(
                    lab.client("fleet", "apply", "-y", "-f", file).mustSucceed().output());
            first.kubectl(WORKLOAD);
            first.kubectl("rollout status deployment web --timeout 2m");
            for (var cluster : List.of(first, second)) {
                cluster.settings(FILE);
                cluster.manifest();
            }
            fleet(
                    lab,
                    "- {name: canary, soak: 40s, clusters: [{manifest: first.yaml}]}\n- {name: rest, clusters: [{manifest: second.yaml}]}");

            try (var client = lab.startClient(List.of("fleet", "apply", "-y", "-f", file))) {
                UpgradedCluster.await(
                        client, "the soak time", () -> client.text().contains("first: soaking"));
                hosts.onHost(hosts.controlPlane(1), "touch /var/tmp/broken");
                var stopped = client.await(Duration.ofMinutes(2));
                System.out.println(stopped.output());
                assertThat(stopped.output()).contains("first: unhealthy, Deployment default/web has 0 of 1 replicas");
                assertThat(stopped.code()).isEqualTo(FailureKind.WAITING_FOR_DECISION.exitCode());
            }
            Awaitility.await("longer than the soak time")
                    .during(Duration.ofSeconds(50))
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(5))
                    .until(() -> hosts.soon(hosts.controlPlane(2), "test ! -e /etc/rolled-out"));

            hosts.onHost(hosts.controlPlane(1), "rm /var/tmp/broken");
            Awaitility.await("the rollout to continue by itself")
                    .atMost(Duration.ofMinutes(4))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> hosts.soon(hosts.controlPlane(2), "test -e /etc/rolled-out"));
            System.out.println(
                    lab.client("fleet", "watch", "pair").mustSucceed().output());
            assertThat(lab.client("fleet", "status", "-f", file).mustSucceed().output())
                    .containsPattern("rest +second .* healthy +none");
        }
    }

    private static ChangingCluster cluster(LabCluster lab, String name, String host) {
        var cluster = new ChangingCluster(lab, name, lab.hosts().manifest(name), "");
        cluster.controlPlanes.add(host);
        cluster.endpoint("host: " + cluster.addressOf(host));
        cluster.manifest();
        return cluster;
    }

    private static String fleet(LabCluster lab, String waves) {
        return lab.write(
                        "fleet", "apiVersion: kubeone.k8c.io/v1beta2\nkind: KubeOneFleet\nname: pair\nwaves:\n" + waves)
                .toString();
    }
}
