package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.snapshots.SnapshotDirectory;
import dev.kubeone.lab.ApiProbe;
import dev.kubeone.lab.Program;
import dev.kubeone.lab.UpgradedCluster;
import dev.kubeone.steps.render.Yaml;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** One run upgrades by two minor releases. In the first, etcd is rolled back and hosts fail. In the second, no request may fail. */
final class UpgradeTwoReleases extends Scenario {
    private static final String ETCD = "registry.k8s.io/etcd:3.6.8-0";
    private static final String API_SERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    /** Requests to a failed host are lost until the load balancer notices, and etcd may have to elect a leader. */
    private static final Duration FAILOVER = Duration.ofSeconds(15);

    private final List<Instant> hostFailures = new ArrayList<>();

    @Override
    void run() {
        cluster.version(Chain.NEWEST);
        cluster.change("upgrade: {through: [" + Chain.CURRENT + "]}");
        rollBackEtcd();
        onFirst("ctr -n k8s.io images rm " + ETCD + " && ctr -n k8s.io images pull --hosts-dir /etc/containerd/certs.d "
                + ETCD);
        try (var client = retry()) {
            firstRelease(client);
            secondRelease(client);
        }

        UpgradedCluster.assertEveryHostAt(lab, Chain.NEWEST, cluster.controlPlanes, cluster.workers);
        assertThat(hosts.journal(hosts.worker(1)).finished("upgradekubelet")).isEqualTo(1);
        InstallHardened.assertHardened(hosts);
    }

    /** The new etcd cannot start, because its tag points to another image. */
    private void rollBackEtcd() {
        availability.expectFailureOf(controlPlane(1));
        onFirst("ctr -n k8s.io images tag --force $(ctr -n k8s.io images ls -q | grep /pause: | head -1) " + ETCD);
        try (var client = start("start-upgrade", "-y")) {
            UpgradedCluster.awaitStep(hosts, client, controlPlane(1), "KubeadmUpgradeApply");
            var snapshots = new SnapshotDirectory(file("state/snapshots"));
            var snapshot = snapshots.list(cluster.name()).get(0);
            var etcd = new ScratchEtcd(hosts);
            var keys = etcd.liveKeysAt(snapshot, controlPlane(3));

            assertThat(finish(client).mustExit(PARKED).output())
                    .contains("the control plane is upgraded through " + Chain.CURRENT + ", " + Chain.NEWEST)
                    .contains("was rolled back to the previous one (API server " + Chain.PREVIOUS
                            + "), which is responding");
            assertThat(etcd.restoredKeys(snapshots, cluster.name(), snapshot)).isEqualTo(keys);
        }
        for (var host : cluster.controlPlanes) {
            assertThat(hosts.onHost(host, "grep image: " + API_SERVER + "; curl -s http://127.0.0.1:2381/health"))
                    .as(host)
                    .contains(Chain.PREVIOUS, "\"health\":\"true\"");
        }
    }

    private void firstRelease(Program client) {
        var second = controlPlane(2);
        availability.expectFailureOf(second, controlPlane(3));
        try (var probe = new ApiProbe(hosts, 5)) {
            UpgradedCluster.await(
                    client, "the manifests to be removed", () -> hosts.soon(second, "test ! -e " + API_SERVER));
            fail("reboot", second);
            assertThat(hosts.onHost(second, "cat " + API_SERVER))
                    .as("restored during boot")
                    .contains(Chain.PREVIOUS);
            UpgradedCluster.awaitStep(hosts, client, controlPlane(3), "KubeadmUpgrade");
            fail("net", "cut", controlPlane(3), "30");
            UpgradedCluster.await(
                    client,
                    "the second release",
                    () -> hosts.soon(
                            controlPlane(1), "{ sleep 1; dpkg-query -W kubeadm | grep -F " + Chain.NEWEST + "; }"));

            System.out.println("  first release: " + probe.summary() + "; no write for "
                    + probe.longestGap().toMillis() + " ms");
            assertThat(probe.failed()).as("hosts failed at " + hostFailures).allMatch(this::duringAFailover);
            assertThat(probe.longestGap()).as("longest time without a write").isLessThan(FAILOVER);
        }
        availability.assertKept();
    }

    private void secondRelease(Program client) {
        var term = raftTerm();
        try (var fresh = new ApiProbe(hosts, 5);
                var proxy = new LongLivedClient(hosts, ApiProbe.endpoint(hosts));
                var longLived = proxy.probe(5)) {
            finish(client).mustSucceed();

            System.out.println(
                    "  second release: " + fresh.summary() + "; over one connection, " + longLived.summary());
            assertThat(fresh.failed()).isEmpty();
            assertThat(longLived.failed()).isEmpty();
        }
        assertThat(raftTerm() - term)
                .as("changes of leader, at most one for each member")
                .isLessThanOrEqualTo(3);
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

    private int raftTerm() {
        return Yaml.read(data().etcd(controlPlane(1), "/v3/maintenance/status", "{}")
                        .mustSucceed()
                        .output())
                .required("raftTerm")
                .asInt();
    }
}
