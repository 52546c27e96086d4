package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import dev.kubeone.lab.Program;
import dev.kubeone.lab.UpgradedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The first attempt rolls back etcd. In the second, hosts fail, and requests may fail only at those moments. */
final class UpgradeToNewest extends Scenario {
    private static final String ETCD = "registry.k8s.io/etcd:3.7.0-0";
    private static final String SAVED = "registry.k8s.io/etcd:saved";
    private static final String IMAGES = "ctr -n k8s.io images ";
    private static final String API_SERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    /** Requests to a failed host are lost until the load balancer notices, and etcd may have to elect a leader. */
    private static final Duration FAILOVER = Duration.ofSeconds(15);

    private final List<Instant> hostFailures = new ArrayList<>();

    @Override
    void run() {
        cluster.version(Chain.NEWEST);
        moveVirtualIpToLast();
        rollBackEtcd();
        onFirst(IMAGES + "tag --local --force " + SAVED + " " + ETCD + " && " + IMAGES + "rm " + SAVED);
        try (var probe = new ApiProbe(hosts, 5)) {
            upgradeFirstControlPlane();
            try (var client = lab.startClient(List.of("watch", cluster.name()))) {
                failHosts(client);
                finish(client).mustSucceed();
            }
            System.out.println("  " + probe.summary() + "; no write for "
                    + probe.longestGap().toMillis() + " ms");
            assertThat(probe.failed()).as("hosts failed at " + hostFailures).allMatch(this::duringAFailover);
            assertThat(probe.longestGap()).as("longest time without a write").isLessThan(FAILOVER);
        }
        UpgradedCluster.assertEveryHostAt(lab, Chain.NEWEST, cluster.controlPlanes, cluster.workers);
        InstallHardened.assertHardened(hosts);
        assertThat(onFirst(IMAGES + "ls | grep pinned; find /var/lib/kubeone-bundle"))
                .as("what is left of the bundle")
                .contains("kubelet_" + Chain.NEWEST)
                .doesNotContain(Chain.CURRENT);
        new OfflineSite(lab, cluster).assertNothingWasDownloaded();
    }

    /** The host that is cut off later must be the holder, which could take the address back when it returns. */
    private void moveVirtualIpToLast() {
        var others = cluster.controlPlanes.subList(0, 2);
        others.forEach(host -> hosts.onHost(host, "systemctl stop api-endpoint-keepalived"));
        assertThat(hosts.soon(controlPlane(3), "ip -o address show to " + cluster.address(9) + " | grep ."))
                .as("the last control plane has the virtual IP")
                .isTrue();
        others.forEach(host -> hosts.onHost(host, "systemctl start api-endpoint-keepalived"));
    }

    /** The new etcd cannot start, because its tag points to another image. */
    private void rollBackEtcd() {
        availability.expectFailureOf(controlPlane(1));
        try (var client = start("start-upgrade", "-y")) {
            UpgradedCluster.await(
                    client,
                    "the new image of etcd",
                    () -> hosts.soon(controlPlane(1), IMAGES + "ls name==" + ETCD + " | grep bundle=true"));
            onFirst(IMAGES + "tag --local " + ETCD + " " + SAVED + " && " + IMAGES
                    + "tag --local --force registry.k8s.io/pause:3.10.1 " + ETCD);
            UpgradedCluster.awaitStep(hosts, client, controlPlane(1), "KubeadmUpgradeApply");
            var backup = invariants.backups().get(0);
            var etcd = new ScratchEtcd(hosts);
            var keys = etcd.liveKeysAt(backup.path("revision").asLong(), controlPlane(3));

            assertThat(finish(client).mustExit(PARKED).output())
                    .contains("was rolled back to the previous one (API server " + Chain.CURRENT
                            + "), which is responding");
            shell("age -d -i person/config/kubeone/backup.key state/snapshots/_backups/" + cluster.name() + "/"
                    + backup.path("name").asText() + ".tar.age | tar -x snapshot.db");
            assertThat(etcd.restoredKeys(file("snapshot.db"))).isEqualTo(keys);
        }
        for (var host : cluster.controlPlanes) {
            assertThat(hosts.onHost(host, "grep image: " + API_SERVER + "; curl -s http://127.0.0.1:2381/health"))
                    .as(host)
                    .contains(Chain.CURRENT, "\"health\":\"true\"");
        }
    }

    /** A client that keeps its connection to the first API server, as kubelets do, must not notice the restart. */
    private void upgradeFirstControlPlane() {
        try (var proxy = new LongLivedClient(hosts, ApiProbe.endpoint(hosts))) {
            proxy.connectTo(cluster.addressOf(controlPlane(1)));
            try (var probe = proxy.probe(5);
                    var client = retry()) {
                UpgradedCluster.awaitStep(hosts, client, controlPlane(2), "KubeadmUpgrade");
                System.out.println("  over one connection: " + probe.summary());
                assertThat(probe.failed()).isEmpty();
            }
        }
    }

    private void failHosts(Program client) {
        var second = controlPlane(2);
        availability.expectFailureOf(second, controlPlane(3));
        UpgradedCluster.await(
                client, "the manifests to be removed", () -> hosts.soon(second, "test ! -e " + API_SERVER));
        fail("reboot", second);
        assertThat(hosts.onHost(second, "cat " + API_SERVER))
                .as("restored during boot")
                .contains(Chain.CURRENT);
        UpgradedCluster.awaitStep(hosts, client, controlPlane(3), "KubeadmUpgrade");
        fail("net", "cut", controlPlane(3), "30");
        UpgradedCluster.awaitStep(hosts, client, second, "UpgradeKubelet");
        fail("reboot", second);
    }

    private void fail(String... fault) {
        hostFailures.add(Instant.now());
        hosts.lab(fault);
    }

    private boolean duringAFailover(ApiProbe.Bad request) {
        return hostFailures.stream()
                .anyMatch(at -> request.sent().plusMillis(request.tookMs()).isAfter(at)
                        && request.sent().isBefore(at.plus(FAILOVER)));
    }
}
