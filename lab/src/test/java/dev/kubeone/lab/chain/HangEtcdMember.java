package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;

/** Suspends etcd on the control plane that a worker node's kubelet and two long-lived clients use. They must leave it. */
final class HangEtcdMember extends Scenario {
    private static final Duration FAILOVER = Duration.ofSeconds(30);
    private static final URI SERVICE = URI.create("https://10.96.0.1");
    /** Longer than the 50 seconds after which a node without heartbeats is not ready, and shorter than etcd's liveness probe allows. */
    private static final int SECONDS = 60;

    /** Transition times show a change even if it was reverted between two samples. */
    private static final String READINESS = """
            set -eo pipefail
            %s --server https://%s:6443 get nodes,pods -A -o json | jq -r --arg failed %s '.items[] |
              select((.spec.nodeName // .metadata.name) != $failed) | .metadata.name as $name |
              .status.conditions[] | select(.type == "Ready") | "\\($name) \\(.status) since \\(.lastTransitionTime)"'
            """;

    @Override
    void run() {
        var host = usedByKubelet();
        availability.expectFailureOf(host);
        var before = readiness(host);
        assertThat(before).anyMatch(line -> line.startsWith("guarded-")).allMatch(line -> line.contains(" True "));
        try (var ofEndpoint = new LongLivedClient(hosts, ApiProbe.endpoint(hosts));
                var ofService = new LongLivedClient(hosts, SERVICE)) {
            ofEndpoint.connectTo(cluster.addressOf(host));
            ofService.connectTo(cluster.addressOf(host));
            try (var endpoint = ofEndpoint.probe(2);
                    var service = ofService.probe(2)) {
                suspendEtcd(host, endpoint);

                System.out.printf(
                        "  no write for %d ms through the endpoint, and %d ms through the Service%n",
                        endpoint.longestGap().toMillis(), service.longestGap().toMillis());
                assertThat(endpoint.longestGap()).as("through the endpoint").isLessThan(FAILOVER);
                assertThat(service.longestGap()).as("through the Service").isLessThan(FAILOVER);
            }
        }
        faults().awaitRecovery(host);
        assertThat(readiness(host)).as("nodes and pods on other hosts").containsAll(before);
    }

    /** A load balancer hides the kubelet's address, but both ends of its connection have counted the same bytes. */
    private String usedByKubelet() {
        var received =
                "ss -HOtip dport = :8443 | sed -nE 's/.*\"kubelet\".* bytes_received:([0-9]+).*/\\1/p' | sort -n | tail -1";
        return Awaitility.await("the kubelet's API server")
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> {
                            var sent = "ss -Hti sport = :6443 | grep -w bytes_acked:"
                                    + hosts.onHost(hosts.worker(1), received).strip();
                            return cluster.controlPlanes.stream()
                                    .filter(host -> hosts.tryOnHost(host, sent).code() == 0)
                                    .findFirst();
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    /** The probe sends two requests per second. */
    private void suspendEtcd(String host, ApiProbe probe) {
        hosts.onHost(host, "pkill -STOP -x etcd");
        try {
            var last = probe.sent() + 2 * SECONDS;
            Awaitility.await().atMost(Duration.ofMinutes(3)).until(() -> probe.sent() > last);
            assertThat(hosts.onHost(host, "ps -C etcd -o state="))
                    .as("etcd is still suspended")
                    .startsWith("T");
        } finally {
            hosts.onHost(host, "pkill -CONT -x etcd");
        }
    }

    private List<String> readiness(String failed) {
        var other = cluster.controlPlanes.stream()
                .filter(host -> !host.equals(failed))
                .findFirst()
                .orElseThrow();
        return hosts.onHost(other, READINESS.formatted(KUBECTL, cluster.addressOf(other), failed))
                .lines()
                .toList();
    }
}
