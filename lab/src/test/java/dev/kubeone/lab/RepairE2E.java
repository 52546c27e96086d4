package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damages the control plane of one cluster in the ways that an apply repairs and {@link LifecycleE2E} does not draw. */
@OnLabHosts.HighlyAvailable
@Chained
@Tag(Tier.RECOVERY)
class RepairE2E {
    private static final int DRIFT = 25;
    private static final String ETCD = "/etc/kubernetes/manifests/etcd.yaml";

    private static LabCluster lab;
    private static LabHosts hosts;
    private static ChangingCluster cluster;

    @BeforeAll
    static void hosts() {
        lab = new LabCluster(3, 1, Map.of());
        hosts = lab.hosts();
        cluster = new ChangingCluster(lab, "repair", hosts.manifest("repair"), "");
        cluster.balance(6);
        cluster.controlPlanes.add(hosts.controlPlane(1));
        cluster.workers.add(hosts.worker(1));
        cluster.apply().mustSucceed();
        cluster.writeData();
    }

    @AfterAll
    static void remove() {
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    @Order(1)
    void oneControlPlaneGrowsToThree() {
        cluster.controlPlanes.addAll(List.of(hosts.controlPlane(2), hosts.controlPlane(3)));

        cluster.repair("grown to three");
    }

    @Test
    @Order(2)
    void aLostControlPlaneIsReplacedOnlyOnRequestAndWithoutAFailedRequest() {
        var lost = hosts.controlPlane(3);
        hosts.lab("kill", lost);
        hosts.lab("host", "up", hosts.controlPlane(4), cluster.address(5));

        var unreachable = cluster.apply("--remove-hosts");
        assertThat(unreachable.code()).as(unreachable.output()).isEqualTo(DRIFT);
        cluster.controlPlanes.set(2, hosts.controlPlane(4));
        assertThat(cluster.apply().output()).contains("[LostMembers]", "--remove-hosts");
        assertThat(cluster.members(hosts.controlPlane(1))).contains(lost);

        try (var probe = new ApiProbe(hosts, 10)) {
            cluster.repair("replaced by a new host", "--remove-hosts");
            System.out.println("replacement: " + probe.summary());
            assertThat(probe.failed())
                    .as("load balancer log:%n%s", hosts.balancerLog())
                    .isEmpty();
        }
    }

    @Test
    @Order(3)
    void aMemberHasCorruptData() {
        var host = hosts.controlPlane(2);
        hosts.onHost(
                host,
                "set -e; pkill -STOP -x etcd; dd if=/dev/urandom of=/var/lib/etcd/member/snap/db bs=4096 count=64 conv=notrunc;"
                        + " pkill -KILL -x etcd");
        Awaitility.await("etcd to fail on its data")
                .atMost(Duration.ofMinutes(2))
                .until(() -> hosts.soon(
                        host, "grep -qs 'invalid database' /var/log/pods/*_etcd-*/etcd/*.log && ! pgrep -x etcd"));

        assertThat(cluster.repair("corrupt data")).contains("its etcd data is unusable");

        assertThat(hosts.onHost(host, "ls /var/lib/etcd-kept/*/member/snap/db")).isNotBlank();
    }

    /** A manifest that kubeadm or an older release rendered allows this. */
    @Test
    @Order(4)
    void aMemberFoundsAnotherEtcdCluster() {
        var host = hosts.controlPlane(1);
        hosts.onHost(host, """
                set -e
                mv %1$s /root/etcd.yaml
                while pgrep -x etcd; do sleep 1; done
                rm -rf /var/lib/etcd/member
                sed -i -E -e '/--initial-cluster-state/d' \\
                  -e 's|--initial-cluster=.*|--initial-cluster=%2$s=https://%3$s:2380|' /root/etcd.yaml
                mv /root/etcd.yaml %1$s
                """.formatted(ETCD, host, cluster.addressOf(host)));
        Awaitility.await("the new etcd cluster")
                .atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(cluster.members(host)).containsExactly(host));

        assertThat(cluster.repair("another etcd cluster"))
                .contains("belongs to a different etcd cluster")
                .doesNotContain("restore objects");
    }

    @Test
    @Order(5)
    void aControlPlaneGetsANewAddress() {
        cluster.move(hosts.controlPlane(4), cluster.address(6));

        assertThat(cluster.repair("new address")).contains("its address changed");
    }

    @Test
    @Order(6)
    void aFullEtcdIsRepaired() {
        maintenance().applyRepairsAFullEtcd();
    }

    @Test
    @Order(7)
    void aWorkerIsPromoted() {
        cluster.controlPlanes.add(cluster.workers.remove(0));

        assertThat(cluster.repair("promoted")).contains("drain the node");
    }

    @Test
    @Order(8)
    void theControlPlaneShrinksToOne() {
        cluster.controlPlanes.retainAll(List.of(hosts.controlPlane(1)));

        cluster.repair("shrunk to one", "--remove-hosts");
    }

    @Test
    @Order(9)
    void theEtcdCommandsWorkWithoutTheApi() {
        maintenance().commandsWorkWithAndWithoutTheApi();
    }

    private static EtcdMaintenance maintenance() {
        return new EtcdMaintenance(lab, cluster.manifest(), cluster.controlPlanes);
    }
}
