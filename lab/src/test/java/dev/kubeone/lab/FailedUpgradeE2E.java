package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.snapshots.SnapshotDirectory;
import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a real upgrade in which a new component cannot start because its tag points to a different image. */
@OnLabHosts.HighlyAvailable
@Tag(Tier.UPGRADES)
class FailedUpgradeE2E {
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final String ETCD = "registry.k8s.io/etcd:3.6.5-0";
    private static final String API_SERVER = "registry.k8s.io/kube-apiserver:v" + TO;

    @Test
    void etcdAndThenTheApiServerAreRolledBackUntilTheirImagesAreFixed() {
        try (var cluster = new LabCluster(3, 0, Map.of())) {
            var hosts = cluster.hosts();
            var first = hosts.controlPlane(1);
            cluster.install(cluster.write("old", hosts.manifest("failing").replace(TO, FROM)))
                    .mustSucceed();
            hosts.onHost(
                    first,
                    "ctr -n k8s.io images tag --force $(ctr -n k8s.io images ls -q | grep /pause: | head -1) " + ETCD
                            + " " + API_SERVER);

            try (var probe = new ApiProbe(hosts, 2);
                    var client = cluster.startUpgrade(cluster.manifest("failing"))) {
                UpgradedCluster.awaitStep(hosts, client, first, "KubeadmUpgradeApply");
                var snapshots = new SnapshotDirectory(cluster.folder().resolve("state/snapshots"));
                var snapshot = snapshots.list("failing").get(0);
                var etcd = new ScratchEtcd(hosts);
                var keys = etcd.liveKeysAt(snapshot, hosts.controlPlane(3));
                assertRolledBack(hosts, client.await(Duration.ofMinutes(15)));
                assertThat(etcd.restoredKeys(snapshots, "failing", snapshot)).isEqualTo(keys);

                assertRolledBack(hosts, retryWithFixed(cluster, ETCD));
                System.out.println("two rollbacks: " + probe.summary());
            }
            retryWithFixed(cluster, API_SERVER).mustSucceed();

            UpgradedCluster.assertEveryHostAt(cluster, TO, hosts.names(), List.of());
        }
    }

    private static void assertRolledBack(LabHosts hosts, Program.Ended ended) {
        assertThat(ended.code()).as(ended.output()).isEqualTo(23);
        assertThat(ended.output())
                .contains("the new control plane did not start and was rolled back to the previous one (API server "
                        + FROM + "), which is responding");
        for (var host : hosts.names()) {
            assertThat(
                            hosts.onHost(
                                    host,
                                    "grep -h image: /etc/kubernetes/manifests/kube-apiserver.yaml; curl -s http://127.0.0.1:2381/health"))
                    .as(host)
                    .contains(FROM, "\"health\":\"true\"");
        }
    }

    private static Program.Ended retryWithFixed(LabCluster cluster, String image) {
        cluster.hosts()
                .onHost(
                        cluster.hosts().controlPlane(1),
                        "ctr -n k8s.io images rm " + image
                                + " && ctr -n k8s.io images pull --hosts-dir /etc/containerd/certs.d " + image);
        cluster.client("retry", "failing").mustSucceed();
        return cluster.client("watch", "failing");
    }
}
