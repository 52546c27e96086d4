package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Control planes with the Rust coreutils and sudo of Ubuntu 26.04, and a dnf host that lacks what minimal images lack. */
@OnLabHosts.HighlyAvailable
@Chained
@Tag(Tier.HOSTS)
class MinimalHostsE2E {
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";

    /** What Calico leaves on a node, and a plugin that records the calls that kubeadm causes. Calico's then waits for the API. */
    private static final String CALICO = """
            set -e
            iptables -A FORWARD -m comment --comment cali:S93hcgKJrXEqnTfs -m mark --mark 0x10000/0x10000 -j ACCEPT
            nft add table arp calico-arp
            mkdir -p /var/log/calico/cni /run/nodeagent
            mv /opt/cni/bin/flannel /opt/cni/bin/flannel-real
            printf '%s\\n' '#!/bin/sh' 'pgrep -x kubeadm >/dev/null && echo $CNI_COMMAND >>/root/cni-calls' 'exec /opt/cni/bin/flannel-real' >/opt/cni/bin/flannel
            chmod +x /opt/cni/bin/flannel
            touch /root/cni-calls
            """;

    private static LabCluster cluster;
    private static LabHosts hosts;

    @BeforeAll
    static void hosts() {
        hosts = new LabHosts(3, 0, "uutils uutils dnf");
        cluster = new LabCluster(hosts, Map.of());
        hosts.onHost(hosts.controlPlane(3), "rm /usr/bin/{tar,cmp,diff,cpio,openssl}");
        assertThat(hosts.onHost(hosts.controlPlane(2), "date --version; sudo --version"))
                .contains("uutils", "sudo-rs");
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void theyJoinAsControlPlanes() {
        assertThat(at(FROM).client("plan").mustSucceed().output())
                .contains("not installed: cmp, cpio, diff, openssl, tar")
                .containsOnlyOnce("has not been tested on rocky 9.5 (" + hosts.controlPlane(3) + ")");

        install();

        UpgradedCluster.assertEveryHostAt(cluster, FROM, hosts.names(), List.of());
        assertThat(at(FROM).client("apply", "-y").mustSucceed().output())
                .containsIgnoringCase("nothing to do")
                .doesNotContain("has not been tested");
    }

    @Test
    @Order(2)
    void theyAreUpgradedAndRestored() {
        install();
        try (var client = cluster.startUpgrade(manifest(TO))) {
            client.await(Duration.ofMinutes(15)).mustSucceed();
        }
        UpgradedCluster.assertEveryHostAt(cluster, TO, hosts.names(), List.of());

        var data = at(TO);
        data.writeData();
        data.client("backup", "create").mustSucceed();
        data.kubectl("delete secret before");
        data.client("restore", "-y", "latest").mustSucceed();

        data.assertData(hosts.controlPlane(2));
        data.assertNothingToDo();
    }

    @Test
    @Order(3)
    void aResetRemovesCalicosTracesWithoutWaitingForThePodNetwork() {
        install();
        hosts.names().forEach(host -> hosts.onHost(host, CALICO));

        at(TO).client("start-reset", "-y").mustSucceed();

        assertThat(hosts.names()).flatMap(new HostScan(hosts)::findings).isEmpty();
        assertThat(hosts.names())
                .map(host -> hosts.onHost(host, "cat /root/cni-calls"))
                .noneMatch(calls -> calls.contains("DEL"));
    }

    private static void install() {
        cluster.once(() -> cluster.install(manifest(FROM)).mustSucceed());
    }

    private static RestoredCluster at(String version) {
        return new RestoredCluster(cluster, manifest(version));
    }

    private static Path manifest(String version) {
        return cluster.write("minimal", hosts.manifest("minimal").replace(TO, version));
    }
}
