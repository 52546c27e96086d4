package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adopts clusters that plain kubeadm installed. */
@OnLabHosts.HighlyAvailable
@Tag(Tier.HOSTS)
class AdoptionE2E {
    private static final String NAME = "adopted";
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final int BLOCKED = 21;
    private static final int DRIFT = 25;

    /** Prints every container, containerd and the kubelet with their process IDs. */
    private static final String PROCESSES = """
            set -eo pipefail
            ctr -n k8s.io tasks list 2>/dev/null | awk '$3 == "RUNNING" {print $1, $2}'
            pgrep -x -l 'containerd|kubelet'
            """;

    @Test
    void anAdoptedClusterIsAppliedToUpgradedAndReset() {
        try (var cluster = new LabCluster(3, 1, Map.of())) {
            var hosts = cluster.hosts();
            new PlainCluster(hosts, 3).run("install", FROM);
            var manifest = manifest(cluster, FROM);
            assertRefusedUntilAdopted(cluster, manifest.toString());

            apply(cluster, manifest);
            assertThat(kubectl(cluster, "exec deployment/web -- echo reached")).contains("reached");

            apply(cluster, manifest(cluster, TO));
            assertThat(kubectl(cluster, "get nodes --no-headers").lines())
                    .hasSize(4)
                    .allMatch(node -> node.contains(" Ready ") && node.endsWith(TO));
            kubectl(cluster, "rollout status deployment/web --timeout=120s");

            try (var reset = cluster.startReset(manifest)) {
                reset.await(Duration.ofMinutes(10)).mustSucceed();
            }
            for (var host : List.of(hosts.controlPlane(1), hosts.controlPlane(3), hosts.worker(1))) {
                hosts.onHost(host, "test ! -e /etc/kubernetes -a ! -e /var/lib/etcd/member && ! pgrep -x kubelet");
            }
        }
    }

    private static void assertRefusedUntilAdopted(LabCluster cluster, String manifest) {
        var refused = cluster.client("start-reset", "-y", "-m", manifest);
        assertThat(refused.code()).isEqualTo(BLOCKED);
        assertThat(refused.output()).contains("apply --adopt").doesNotContain("kubeadm reset");

        var drift = cluster.client("drift", "-m", manifest);
        assertThat(drift.code()).as(drift.output()).isEqualTo(DRIFT);
        assertThat(drift.output()).contains("not adopted yet", "kubelet serverTLSBootstrap");
        cluster.hosts().onHost(cluster.hosts().controlPlane(1), "test ! -e /var/lib/kubeone");
        assertThat(kubectl(cluster, "get namespaces,configmaps,pods -A -o name"))
                .doesNotContain("kubeone");

        assertThat(adopt(cluster, manifest)).as("failed requests").isEmpty();

        assertThat(cluster.client("apply", "--adopt", "-y", "-m", manifest)
                        .mustSucceed()
                        .output())
                .contains("Nothing to do");
        assertThat(cluster.client("plan", "-m", manifest).mustSucceed().output())
                .contains("configure the API server")
                .doesNotContain("that the manifest lacks", "kubeadm init", "kubeadm join");
    }

    /** Returns the requests that failed meanwhile. */
    private static List<ApiProbe.Bad> adopt(LabCluster cluster, String manifest) {
        var before = processes(cluster);
        try (var probe = new ApiProbe(cluster.hosts(), 10)) {
            var adopted =
                    cluster.client("apply", "--adopt", "-y", "-m", manifest).mustSucceed();

            assertThat(adopted.output()).contains("take a snapshot of etcd", "record ownership");
            assertThat(probe.sent()).isGreaterThan(20);
            System.out.println("adoption: " + adopted.took().toSeconds() + " s, " + probe.sent() + " requests, "
                    + probe.bad().size() + " slow or failed, " + before.size() + " processes");
            assertThat(processes(cluster)).containsAll(before);
            return probe.bad().stream()
                    .filter(request -> !request.problem().equals("slow"))
                    .toList();
        }
    }

    private static List<String> processes(LabCluster cluster) {
        var all = cluster.nodes().stream()
                .map(node -> node.split(" ", 2)[0])
                .flatMap(host -> cluster.hosts().onHost(host, PROCESSES).lines().map(line -> host + " " + line))
                .toList();
        assertThat(all).hasSizeGreaterThan(15);
        return all;
    }

    /** Applies the manifest, and checks that a second apply has nothing to do. */
    private static void apply(LabCluster cluster, Path manifest) {
        var outputs = Stream.of(Duration.ofMinutes(25), Duration.ofMinutes(3))
                .map(limit -> {
                    try (var client = cluster.startApply(manifest)) {
                        return client.await(limit).mustSucceed().output();
                    }
                })
                .toList();
        assertThat(outputs.get(1)).contains("Nothing to do");
    }

    private static Path manifest(LabCluster cluster, String version) {
        return cluster.write(
                NAME, cluster.hosts().manifest(NAME).replace(TO, version).replace("flannel: {}", "external: {}"));
    }

    private static String kubectl(LabCluster cluster, String arguments) {
        return cluster.hosts()
                .onHost(
                        cluster.hosts().controlPlane(1),
                        "kubectl --kubeconfig /etc/kubernetes/admin.conf " + arguments);
    }
}
