package dev.kubeone.lab;

import static dev.kubeone.lab.SimulatedFleet.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rolls a change out to two clusters of one host each. */
@OnLabHosts
@Tag(Tier.RELEASE)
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

    private static final int WAITING = FailureKind.WAITING_FOR_DECISION.exitCode();

    private static LabCluster lab;
    private static LabHosts hosts;
    private static ChangingCluster first;
    private static ChangingCluster second;

    @BeforeAll
    static void install() {
        lab = new LabCluster(2, 0, Map.of("KUBEONE_SITE", "lab"));
        hosts = lab.hosts();
        first = cluster("first", hosts.controlPlane(1));
        second = cluster("second", hosts.controlPlane(2));
        want("");
        var file = fleet("- {name: all, concurrency: 2, clusters: [{manifest: first.yaml}, {manifest: second.yaml}]}");
        client("fleet", "apply", "-y", "-f", file).mustSucceed();
    }

    @AfterAll
    static void remove() {
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    void aWorkloadThatBreaksDuringTheSoakTimeKeepsTheNextClusterUntouched() {
        first.kubectl(WORKLOAD);
        first.kubectl("rollout status deployment web --timeout 2m");
        want(FILE);
        var file = fleet("""
                - {name: canary, soak: 40s, clusters: [{manifest: first.yaml}]}
                - {name: rest, clusters: [{manifest: second.yaml}]}
                """);

        try (var client = lab.startClient(List.of("fleet", "apply", "-y", "-f", file))) {
            UpgradedCluster.await(client, "the soak time", () -> client.text().contains("first: soaking"));
            hosts.onHost(hosts.controlPlane(1), "touch /var/tmp/broken");
            assertEnds(
                    client.await(Duration.ofMinutes(2)),
                    WAITING,
                    "first: unhealthy, Deployment default/web has 0 of 1 replicas");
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
        client("fleet", "watch", "pair").mustSucceed();
        assertThat(client("fleet", "status", "-f", file).mustSucceed().output())
                .containsPattern("rest +second +lab .* healthy +none");
    }

    private static Program.Ended client(String... arguments) {
        var ended = lab.client(arguments);
        System.out.println("$ kubeone-client " + String.join(" ", arguments) + "\n" + ended.output());
        return ended;
    }

    private static void want(String settings) {
        for (var cluster : List.of(first, second)) {
            cluster.settings(settings);
            cluster.manifest();
        }
    }

    private static ChangingCluster cluster(String name, String host) {
        var cluster = new ChangingCluster(
                lab, name, hosts.manifest(name).replace("\nversions:", "\nsite: lab\nversions:"), "");
        cluster.controlPlanes.add(host);
        cluster.endpoint("host: " + cluster.addressOf(host));
        return cluster;
    }

    private static String fleet(String waves) {
        return lab.write(
                        "fleet",
                        "apiVersion: kubeone.k8c.io/v1beta2\nkind: KubeOneFleet\nname: pair\nsite: lab\nwaves:\n"
                                + waves)
                .toString();
    }
}
