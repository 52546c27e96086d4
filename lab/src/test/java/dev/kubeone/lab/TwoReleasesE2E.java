package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.snapshots.SnapshotDirectory;
import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a cluster behind a virtual IP by two minor releases in one run, which is first rolled back twice. */
@OnLabHosts.HighlyAvailable
@Chained
@Tag(Tier.UPGRADES)
class TwoReleasesE2E {
    private static final String NAME = "releases";
    private static final String FROM = "1.33.4";
    private static final String THROUGH = "1.34.3";
    private static final String TO = "1.35.4";
    private static final String ETCD = "registry.k8s.io/etcd:3.6.5-0";
    private static final String API_SERVER = "registry.k8s.io/kube-apiserver:v" + THROUGH;

    private static LabCluster lab;
    private static LabHosts hosts;
    private static ChangingCluster cluster;
    private static String virtualIp;

    @BeforeAll
    static void install() {
        lab = new LabCluster(3, 1, Map.of());
        hosts = lab.hosts();
        hosts.addDistributionSource();
        cluster = new ChangingCluster(lab, NAME, hosts.manifest(NAME), "");
        virtualIp = cluster.address(9);
        cluster.controlPlanes.addAll(hosts.names().subList(0, 3));
        cluster.workers.add(hosts.worker(1));
        cluster.endpoint("virtualIP: " + virtualIp);
        cluster.version(FROM);
        cluster.apply().mustSucceed();
        cluster.writeData();
        cluster.version(TO);
        cluster.settings("upgrade: {through: [" + THROUGH + "]}\n");
    }

    @AfterAll
    static void remove() {
        if (lab != null) {
            lab.close();
        }
    }

    /** The components cannot start because their tags point to another image. */
    @Test
    @Order(1)
    void etcdAndThenTheApiServerAreRolledBack() {
        var first = hosts.controlPlane(1);
        hosts.onHost(
                first,
                "ctr -n k8s.io images tag --force $(ctr -n k8s.io images ls -q | grep /pause: | head -1) " + ETCD + " "
                        + API_SERVER);

        try (var probe = new ApiProbe(hosts, 2);
                var client = lab.startUpgrade(cluster.manifest())) {
            UpgradedCluster.awaitStep(hosts, client, first, "KubeadmUpgradeApply");
            assertThat(client.text()).contains("the control plane is upgraded through " + THROUGH + ", " + TO);
            var snapshots = new SnapshotDirectory(lab.folder().resolve("state/snapshots"));
            var snapshot = snapshots.list(NAME).get(0);
            var etcd = new ScratchEtcd(hosts);
            var keys = etcd.liveKeysAt(snapshot, hosts.controlPlane(3));
            assertRolledBack(client.await(Duration.ofMinutes(15)));
            assertThat(etcd.restoredKeys(snapshots, NAME, snapshot)).isEqualTo(keys);

            retryWithFixed(ETCD);
            assertRolledBack(lab.client("watch", NAME));
            System.out.println("two rollbacks: " + probe.summary());
        }
    }

    @Test
    @Order(2)
    void theRunEndsWithoutAFailedRequestAndKubeletsMoveOnce() {
        var term = raftTerm();
        try (var probe = new ApiProbe(hosts, 10);
                var workload = new GuardedWorkload(hosts, probe)) {
            retryWithFixed(API_SERVER);
            try (var client = lab.startClient(List.of("watch", NAME))) {
                UpgradedCluster.awaitStep(hosts, client, hosts.controlPlane(2), "KubeadmUpgrade");
                lab.replaceWorker();
                client.await(Duration.ofMinutes(25)).mustSucceed();
            }
            var elections = raftTerm() - term;
            System.out.println("two releases: " + probe.summary() + "; " + elections + " changes of etcd's leader");
            assertThat(workload.looks()).isPositive();
            assertThat(workload.breaches()).isEmpty();
            assertThat(probe.failed()).isEmpty();
            assertThat(elections)
                    .as("changes of leader, at most one for each member and release")
                    .isLessThanOrEqualTo(6);
        }

        UpgradedCluster.assertEveryHostAt(lab, TO, cluster.controlPlanes, cluster.workers);
        assertThat(hosts.journal(hosts.worker(1)).finished("upgradekubelet")).isEqualTo(1);
        cluster.assertHealthy();
    }

    @Test
    @Order(3)
    void theVirtualIpIsInTheCertificatesUntilAResetRemovesIt() {
        var commands = new RestoredCluster(lab, cluster.manifest());
        assertThat(cluster.kubectl("cluster-info")).contains("https://" + virtualIp + ":8443");
        assertThat(commands.client("certificates", "list").mustSucceed().output())
                .containsPattern("pki/apiserver.crt .* CN=kube-apiserver .*" + virtualIp)
                .containsPattern("admin.conf .*CN=kubernetes-admin");

        commands.client("start-reset", "-y").mustSucceed();

        for (var host : cluster.controlPlanes) {
            assertThat(hosts.onHost(host, "ip -o address; ps -e; ls /etc/systemd/system"))
                    .doesNotContain(virtualIp, "haproxy", "keepalived", "api-watchdog");
        }
    }

    private static void assertRolledBack(Program.Ended ended) {
        assertThat(ended.code()).as(ended.output()).isEqualTo(23);
        assertThat(ended.output())
                .contains("the new control plane did not start and was rolled back to the previous one (API server "
                        + FROM + "), which is responding");
        var state =
                "grep -h image: /etc/kubernetes/manifests/kube-apiserver.yaml; curl -s http://127.0.0.1:2381/health";
        for (var host : cluster.controlPlanes) {
            assertThat(hosts.onHost(host, state)).as(host).contains(FROM, "\"health\":\"true\"");
        }
    }

    private static void retryWithFixed(String image) {
        hosts.onHost(
                hosts.controlPlane(1),
                "ctr -n k8s.io images rm " + image
                        + " && ctr -n k8s.io images pull --hosts-dir /etc/containerd/certs.d " + image);
        lab.client("retry", NAME).mustSucceed();
    }

    private static int raftTerm() {
        return Integer.parseInt(hosts.onHost(hosts.controlPlane(1), """
                cd /etc/kubernetes/pki/etcd
                curl -fsS --cacert ca.crt --cert peer.crt --key peer.key -d '{}' https://127.0.0.1:2379/v3/maintenance/status |
                  sed -E 's/.*"raftTerm":"([0-9]+)".*/\\1/'
                """).strip());
    }
}
