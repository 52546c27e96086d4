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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Takes one cluster from a single control plane to a virtual IP, through failures and an upgrade, and to a load balancer. */
@OnLabHosts.HighlyAvailable
@Chained
@Tag(Tier.ROTATION)
class BuiltInEndpointE2E {
    private static LabCluster lab;
    private static LabHosts hosts;
    private static ChangingCluster cluster;
    private static String virtualIp;

    @BeforeAll
    static void install() {
        lab = new LabCluster(3, 1, Map.of());
        hosts = lab.hosts();
        hosts.addDistributionSource();
        cluster = new ChangingCluster(lab, "endpoint", hosts.manifest("endpoint"), "");
        virtualIp = cluster.address(9);
        cluster.controlPlanes.add(hosts.controlPlane(1));
        cluster.workers.add(hosts.worker(1));
        cluster.endpoint("");
        cluster.version("1.33.4");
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
    void anAddressThatIsInUseOrInAnotherSubnetIsRefused() {
        cluster.endpoint("virtualIP: " + cluster.address(0));
        assertThat(cluster.apply().output()).contains("[VirtualIpUsable]", "is in use by the machine");

        cluster.endpoint("virtualIP: 192.0.2.100");
        assertThat(cluster.apply().output()).contains("[VirtualIpUsable]", "in none of the host's subnets");
    }

    @Test
    @Order(2)
    void oneControlPlaneGrowsToThreeBehindAVirtualIp() {
        cluster.endpoint("virtualIP: " + virtualIp);
        cluster.controlPlanes.addAll(List.of(hosts.controlPlane(2), hosts.controlPlane(3)));

        assertThat(cluster.repair("grown behind a virtual IP")).contains(":6443 can be removed");

        assertUses(virtualIp + ":8443");
        assertThat(holders()).hasSize(1);
    }

    @Test
    @Order(3)
    void severalHoldersAndAStoppedUnitAreReported() {
        var rule = " INPUT -p vrrp -j DROP";
        cluster.controlPlanes.forEach(host -> hosts.onHost(host, "iptables -w -I" + rule));
        try {
            Awaitility.await("more holders")
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> holders().size() == 3);
            assertThat(drift()).contains("is on 3 hosts at once");
        } finally {
            cluster.controlPlanes.forEach(host -> hosts.onHost(host, "iptables -w -D" + rule));
        }

        var other = hosts.controlPlane(2);
        hosts.onHost(other, "systemctl disable --now api-endpoint-haproxy api-watchdog");
        assertThat(drift()).contains("api-endpoint-haproxy is not running", "api-watchdog is not running");
        cluster.repair("haproxy stopped");
    }

    @ParameterizedTest
    @Order(4)
    @EnumSource(names = {"ETCD_STOPPED", "ETCD_HUNG"})
    void aFailureOfTheEtcdLeaderAffectsNoOtherNode(PartialFailure.Fault fault) {
        var failure = new PartialFailure(hosts, cluster);
        failure.assertContained(fault, failure.etcdLeader());
    }

    @ParameterizedTest
    @Order(5)
    @EnumSource
    void aKubeletLeavesAControlPlaneThatCannotServeIt(PartialFailure.Fault fault) {
        var failure = new PartialFailure(hosts, cluster);
        failure.assertContained(fault, failure.usedByKubelet());
    }

    @Test
    @Order(6)
    void anUpgradeFailsNoRequestOnNewOrLongLivedConnections() {
        cluster.version("1.34.3");
        try (var fresh = new ApiProbe(hosts, 5);
                var client = new LongLivedClient(hosts, ApiProbe.endpoint(hosts));
                var longLived = client.probe(5);
                var upgrade = lab.startUpgrade(cluster.manifest())) {
            upgrade.await(Duration.ofMinutes(20)).mustSucceed();

            System.out.println("upgrade: " + fresh.summary() + "; over one connection, " + longLived.summary());
            assertThat(fresh.failed()).isEmpty();
            assertThat(longLived.failed()).isEmpty();
        }
        cluster.assertHealthy();
    }

    @Test
    @Order(7)
    void poweringOffTheFirstHostWhileItHoldsTheAddressInterruptsTheApiBriefly() {
        var first = hosts.controlPlane(1);
        // A holder whose haproxy is killed gives up the address, and returns as a backup.
        Awaitility.await("the first host to hold the address")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(5))
                .until(() -> {
                    var holders = holders();
                    if (!holders.equals(List.of(first))) {
                        List.of(hosts.controlPlane(2), hosts.controlPlane(3))
                                .forEach(host ->
                                        hosts.tryOnHost(host, "systemctl kill --signal KILL api-endpoint-haproxy"));
                    }
                    return holders.equals(List.of(first));
                });
        cluster.controlPlanes.forEach(
                host -> assertThat(hosts.soon(host, "systemctl is-active -q api-endpoint-keepalived"))
                        .as("keepalived on " + host)
                        .isTrue());

        try (var probe = new ApiProbe(hosts, 10)) {
            new HostFaults(hosts).cutPower(first);
            var sent = probe.sent();
            Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> probe.sent() > sent + 400);
            System.out.println(
                    "power-off: no write succeeded for " + probe.longestGap().toMillis() + " ms; " + probe.summary());
            assertThat(probe.longestGap()).isLessThan(Duration.ofSeconds(5));
        }

        assertThat(hosts.onHost(hosts.controlPlane(2), ChangingCluster.KUBECTL + "get node " + hosts.worker(1)))
                .contains(" Ready");
        hosts.lab("start", first);
        new HostFaults(hosts).awaitRecovery(first);
        cluster.assertHealthy();
    }

    @Test
    @Order(8)
    void theEndpointMovesToALoadBalancerAlthoughTheOldOneIsDead() {
        cluster.controlPlanes.forEach(host -> hosts.onHost(host, "systemctl stop api-endpoint-haproxy"));
        cluster.endpoint("host: " + cluster.address(0));

        assertThat(cluster.repair("moved from a dead endpoint")).contains("remove the built-in API endpoint");

        assertUses(cluster.address(0) + ":6443");
        assertThat(holders()).isEmpty();
    }

    private static void assertUses(String endpoint) {
        var server = "server: https://" + endpoint;
        assertThat(hosts.onHost(hosts.worker(1), "cat /etc/kubernetes/kubelet.conf"))
                .contains(server);
        cluster.controlPlanes.forEach(host -> assertThat(hosts.onHost(host, "grep server: /etc/kubernetes/admin.conf"))
                .contains(server));
        assertThat(cluster.kubectl("-n kube-public get configmap cluster-info -o yaml"))
                .contains(server);
        assertThat(cluster.kubectl("-n kube-system get configmap kube-proxy -o yaml"))
                .contains(server);
        assertThat(cluster.kubectl("-n kube-system get configmap kubeadm-config -o yaml"))
                .contains("controlPlaneEndpoint: " + endpoint);
    }

    private static List<String> holders() {
        return cluster.controlPlanes.stream()
                .filter(host -> !hosts.onHost(host, "ip -o address show to " + virtualIp)
                        .isBlank())
                .toList();
    }

    private static String drift() {
        return lab.client("drift", "-m", cluster.manifest().toString()).output();
    }
}
