package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests real minor upgrades of three control plane nodes and a worker node, with ten API requests per second and a
 * workload that has a disruption budget. One upgrade has no faults, one has several, and in one a host becomes
 * unreachable.
 */
@OnLabHosts
@Tag("long")
class UpgradeE2E {
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final String API_SERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    private static final int KILLS = 5;

    /**
     * The tolerated share of failed or slow requests. Each uses a new connection, and a busy test machine is
     * occasionally slow.
     */
    private static final double MOST_BAD = 0.01;

    @Test
    void aClusterIsUpgradedWhileApiAndWorkloadStayUp() throws Exception {
        upgrade((cluster, client) -> {});
    }

    @Test
    void upgradesDespiteFaults() throws Exception {
        upgrade((cluster, client) -> {
            var hosts = cluster.hosts();
            var rebooted = CompletableFuture.runAsync(() -> {
                var host = hosts.controlPlane(2);
                UpgradedCluster.await(
                        client, "the manifests to be removed", () -> hosts.soon(host, "test ! -e " + API_SERVER));
                hosts.lab("reboot", host);
                assertThat(hosts.onHost(host, "cat " + API_SERVER))
                        .as("restored during boot")
                        .contains(FROM);
                System.out.println(host + " rebooted without its static pod manifests");
                UpgradedCluster.awaitStep(hosts, client, host, "UpgradeKubelet");
                hosts.lab("reboot", host);
                System.out.println(host + " rebooted while its kubelet was upgraded");
            });
            var cut = CompletableFuture.runAsync(() -> {
                var host = hosts.controlPlane(3);
                UpgradedCluster.awaitStep(hosts, client, host, "KubeadmUpgrade");
                hosts.lab("net", "cut-port", host, "22", "60");
                System.out.println("no SSH to " + host + " for a minute while its control plane was upgraded");
            });
            assertThat(new RandomKills().during(cluster, client, KILLS, 10, 50)).isEqualTo(KILLS);
            cut.get(15, TimeUnit.MINUTES);
            rebooted.get(15, TimeUnit.MINUTES);
        });
    }

    /**
     * An unreachable host takes down an etcd member and an API server. Requests that are on their way to it
     * fail until the load balancer notices, and etcd may have to elect a leader.
     */
    @Test
    void aHostIsCutOffForAMinute() throws Exception {
        var outages = new ArrayList<Outage>();
        upgrade(outages, (cluster, client) -> {
            var hosts = cluster.hosts();
            var host = hosts.controlPlane(3);
            UpgradedCluster.awaitStep(hosts, client, host, "KubeadmUpgrade");
            var cut = Instant.now();
            outages.add(new Outage(cut, cut.plusSeconds(15)));
            System.out.println(host + " is cut off for a minute, at " + cut);
            hosts.lab("net", "cut", host, "60");
        });
    }

    /** The faults to inject during an upgrade. */
    private interface Day {
        void passes(LabCluster cluster, Program client) throws Exception;
    }

    /** A period in which requests are expected to fail. */
    private record Outage(Instant from, Instant until) {
        boolean explains(ApiProbe.Bad request) {
            return request.sent().isAfter(from) && request.sent().isBefore(until);
        }
    }

    private static void upgrade(Day day) throws Exception {
        upgrade(List.of(), day);
    }

    private static void upgrade(List<Outage> outages, Day day) throws Exception {
        try (var cluster = new LabCluster(3, 1, Map.of())) {
            var old = cluster.write("old", cluster.hosts().manifest("upgraded").replace(TO, FROM));
            var manifest = cluster.manifest("upgraded");
            var installed = cluster.install(old).mustSucceed().took();
            try (var probe = new ApiProbe(cluster.hosts(), 10);
                    var workload = new GuardedWorkload(cluster.hosts(), probe);
                    var client = cluster.startUpgrade(manifest)) {
                day.passes(cluster, client);
                var ended = client.await(Duration.ofMinutes(20)).mustSucceed();
                var bad = probe.bad();
                var sent = probe.sent();
                var gap = probe.longestGap();
                var unexplained = bad.stream()
                        .filter(request -> outages.stream().noneMatch(outage -> outage.explains(request)))
                        .toList();
                var breaches = workload.breaches();
                System.out.printf(
                        "install %d s, upgrade %d s; API: %d of %d requests failed or took over 3 s; workload below its"
                                + " budget in %d of %d samples%n",
                        installed.toSeconds(),
                        ended.took().toSeconds(),
                        bad.size(),
                        sent,
                        breaches.size(),
                        workload.looks());
                System.out.printf(
                        "no write for %d ms; %d bad requests outside expected outages%n",
                        gap.toMillis(), unexplained.size());
                unexplained.stream().limit(40).forEach(System.out::println);
                System.out.println(cluster.client("history", "upgraded").output());
                var hosts = cluster.hosts();
                UpgradedCluster.assertEveryHostAt(
                        cluster,
                        TO,
                        List.of(hosts.controlPlane(1), hosts.controlPlane(2), hosts.controlPlane(3)),
                        List.of(hosts.worker(1)));
                assertThat(breaches).isEmpty();
                var again = cluster.client("start-upgrade", "-y", "-m", manifest.toString())
                        .mustSucceed();
                assertThat(again.output()).contains("othing to do");
                assertThat(unexplained).as("of " + sent).hasSizeLessThan((int) (MOST_BAD * sent) + 1);
                assertThat(gap).as("longest time without a write").isLessThan(Duration.ofSeconds(15));
            }
        }
    }
}
