package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Waits and assertions for hosts during and after an upgrade. */
public final class UpgradedCluster {
    private UpgradedCluster() {}

    /** Waits until the host's job journal shows that the given step has started. */
    public static void awaitStep(LabHosts hosts, Program client, String host, String step) {
        await(
                client,
                step + " on " + host,
                () -> hosts.soon(host, "grep -qi ' start [^ ]*" + step + "' /var/lib/kubeone/journal"));
    }

    public static void await(Program client, String what, Callable<Boolean> condition) {
        await(client, what, Duration.ofMinutes(15), condition);
    }

    public static void await(Program client, String what, Duration limit, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(limit)
                .pollInterval(Duration.ofMillis(100))
                .failFast(() -> assertThat(client.alive())
                        .withFailMessage(() -> "the client exited before " + what + ":\n" + client.text())
                        .isTrue())
                .until(condition);
    }

    /**
     * Asserts that every node is Ready at the given version, every control plane node runs that version, and no
     * finished job was started again on any host.
     */
    public static void assertEveryHostAt(
            LabCluster cluster, String version, List<String> controlPlanes, List<String> workers) {
        var hosts = cluster.hosts();
        assertThat(hosts.onHost(
                                controlPlanes.get(0),
                                "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes --no-headers"
                                        + " | awk '{print $2, $5}'")
                        .lines())
                .hasSize(controlPlanes.size() + workers.size())
                .allMatch(("Ready v" + version)::equals);
        for (var host : controlPlanes) {
            assertThat(hosts.onHost(
                                    host,
                                    "grep -h image: /etc/kubernetes/manifests/kube-*.yaml | sed 's/.*:v//' | sort -u")
                            .strip())
                    .as(host)
                    .isEqualTo(version);
            assertThat(hosts.journal(host).finishedAndStartedAgain()).as(host).isEmpty();
        }
        for (var host : workers) {
            assertThat(hosts.journal(host).finishedAndStartedAgain()).as(host).isEmpty();
        }
    }

    /** @param output of a run that has succeeded */
    public static void assertDrained(ChangingCluster cluster, String output, int times) {
        assertThat(Stream.concat(cluster.controlPlanes.stream(), cluster.workers.stream()))
                .allSatisfy(host -> assertThat(output.lines()
                                .filter(line -> line.matches(".* " + host + " drain the node[^:]*: done .*")))
                        .hasSize(times));
    }
}
