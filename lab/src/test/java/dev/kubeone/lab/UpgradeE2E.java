package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Upgrades a cluster while the worker is killed, one control plane reboots twice and another is disconnected. It receives ten
 * API requests per second, and has a workload with a disruption budget. {@link TwoReleasesE2E} upgrades without host failures.
 */
@OnLabHosts.HighlyAvailable
@Isolated("it measures availability")
@Tag(Tier.UPGRADES)
class UpgradeE2E {
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final String API_SERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";

    /** Requests to a failed host are lost until the load balancer notices, and etcd may have to elect a leader. */
    private static final Duration FAILOVER = Duration.ofSeconds(15);

    private final List<Instant> hostFailures = new ArrayList<>();

    @Test
    void requestsFailOnlyWhileAHostFails() {
        try (var cluster = new LabCluster(3, 1, Map.of())) {
            var hosts = cluster.hosts();
            cluster.install(cluster.write("old", hosts.manifest("upgraded").replace(TO, FROM)))
                    .mustSucceed();
            var manifest = cluster.manifest("upgraded");

            try (var probe = new ApiProbe(hosts, 10);
                    var workload = new GuardedWorkload(hosts, probe);
                    var client = cluster.startUpgrade(manifest)) {
                injectFaults(cluster, client);
                var ended = client.await(Duration.ofMinutes(20)).mustSucceed();

                System.out.printf(
                        "upgrade %d s; %s; no write for %d ms%n",
                        ended.took().toSeconds(),
                        probe.summary(),
                        probe.longestGap().toMillis());
                assertThat(workload.breaches()).isEmpty();
                assertThat(probe.failed()).as("hosts failed at " + hostFailures).allMatch(this::duringAFailover);
                assertThat(probe.longestGap())
                        .as("longest time without a write")
                        .isLessThan(FAILOVER);
            }
            UpgradedCluster.assertEveryHostAt(cluster, TO, hosts.names().subList(0, 3), List.of(hosts.worker(1)));
            new RestoredCluster(cluster, manifest).assertNothingToDo();
            var members = new ChangingCluster(cluster, "upgraded", hosts.manifest("upgraded"), "");
            members.controlPlanes.addAll(hosts.names().subList(0, 3));
            members.assertVoters();
        }
    }

    private void injectFaults(LabCluster cluster, Program client) {
        var hosts = cluster.hosts();
        var second = hosts.controlPlane(2);
        UpgradedCluster.awaitStep(hosts, client, hosts.controlPlane(1), "KubeadmUpgrade");
        cluster.replaceWorker();

        UpgradedCluster.await(
                client, "the manifests to be removed", () -> hosts.soon(second, "test ! -e " + API_SERVER));
        fail(hosts, "reboot", second);
        assertThat(hosts.onHost(second, "cat " + API_SERVER))
                .as("restored during boot")
                .contains(FROM);

        UpgradedCluster.awaitStep(hosts, client, hosts.controlPlane(3), "KubeadmUpgrade");
        fail(hosts, "net", "cut", hosts.controlPlane(3), "60");

        UpgradedCluster.awaitStep(hosts, client, second, "UpgradeKubelet");
        fail(hosts, "reboot", second);

        UpgradedCluster.awaitStep(hosts, client, hosts.worker(1), "UpgradeKubelet");
        cluster.replaceWorker();
    }

    private void fail(LabHosts hosts, String... fault) {
        hostFailures.add(Instant.now());
        hosts.lab(fault);
    }

    private boolean duringAFailover(ApiProbe.Bad request) {
        return hostFailures.stream()
                .anyMatch(at -> request.sent().plusMillis(request.tookMs()).isAfter(at)
                        && request.sent().isBefore(at.plus(FAILOVER)));
    }
}
