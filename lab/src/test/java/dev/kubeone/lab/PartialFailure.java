package dev.kubeone.lab;

import static dev.kubeone.lab.ChangingCluster.KUBECTL;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/** Breaks one component of a control plane whose host keeps running, and checks that the rest of the cluster is unaffected. */
record PartialFailure(LabHosts hosts, ChangingCluster cluster) {
    private static final Duration FAILOVER = Duration.ofSeconds(30);
    private static final URI SERVICE = URI.create("https://10.96.0.1");
    private static final String PEER_TRAFFIC =
            "for chain in INPUT OUTPUT; do iptables -w %s $chain -p tcp -m multiport --ports 2380 -j DROP; done";

    /** Transition times show a change even if it was reverted between two samples. */
    private static final String READINESS = """
            set -eo pipefail
            %s --server https://%s:6443 get nodes,pods -A -o json | jq -r --arg failed %s '.items[] |
              select((.spec.nodeName // .metadata.name) != $failed) | .metadata.name as $name |
              .status.conditions[] | select(.type == "Ready") | "\\($name) \\(.status) since \\(.lastTransitionTime)"'
            """;

    /** Each lasts longer than the 50 seconds after which a node without heartbeats is not ready. */
    enum Fault {
        ETCD_STOPPED(120, "mv /etc/kubernetes/manifests/etcd.yaml ~/", "mv ~/etcd.yaml /etc/kubernetes/manifests/"),
        ETCD_HUNG(120, hang("etcd"), resume("etcd")),
        ETCD_PARTITIONED(70, PEER_TRAFFIC.formatted("-I"), PEER_TRAFFIC.formatted("-D")),
        API_SERVER_HUNG(70, hang("kube-apiserver"), resume("kube-apiserver"));

        private final int seconds;
        private final String begin;
        private final String end;

        Fault(int seconds, String begin, String end) {
            this.seconds = seconds;
            this.begin = begin;
            this.end = end;
        }

        /** It also stops the process with which the kubelet replaces a hung one. */
        private static String hang(String process) {
            return "systemd-run --unit hang sh -c 'while true; do pkill -STOP -x " + process + "; sleep 1; done'";
        }

        private static String resume(String process) {
            return "systemctl stop hang && { pkill -CONT -x " + process + " || test $? = 1; }";
        }
    }

    String etcdLeader() {
        return find("etcd's leader", () -> "curl -s http://127.0.0.1:2381/metrics | grep -x 'etcd_server_is_leader 1'");
    }

    /** A load balancer hides the kubelet's address, but both ends of its connection have counted the same bytes. */
    String usedByKubelet() {
        return find(
                "the kubelet's API server",
                () -> "ss -Hti sport = :6443 | grep -w bytes_acked:"
                        + hosts.onHost(
                                        hosts.worker(1),
                                        "ss -HOtip dport = :"
                                                + ApiProbe.endpoint(hosts).getPort()
                                                + " | sed -nE 's/.*\"kubelet\".* bytes_received:([0-9]+).*/\\1/p' | sort -n | tail -1")
                                .strip());
    }

    private String find(String what, Supplier<String> test) {
        return Awaitility.await(what)
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> {
                            var line = test.get();
                            return cluster.controlPlanes.stream()
                                    .filter(host -> hosts.tryOnHost(host, line).code() == 0)
                                    .findFirst();
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    void assertContained(Fault fault, String host) {
        startWorkload();
        var before = readiness(host);
        assertThat(before).anyMatch(line -> line.startsWith("bystander-")).allMatch(line -> line.contains(" True "));

        try (var ofEndpoint = new LongLivedClient(hosts, ApiProbe.endpoint(hosts));
                var ofService = new LongLivedClient(hosts, SERVICE)) {
            ofEndpoint.connectTo(cluster.addressOf(host));
            ofService.connectTo(cluster.addressOf(host));
            try (var endpoint = ofEndpoint.probe(2);
                    var service = ofService.probe(2)) {
                during(fault, host, endpoint);
                var after = readiness(host);
                System.out.printf(
                        "%s on %s: no write for %d ms through the endpoint, and %d ms through the Service%n",
                        fault,
                        host,
                        endpoint.longestGap().toMillis(),
                        service.longestGap().toMillis());
                assertThat(after).as("nodes and pods on other hosts").containsAll(before);
                assertThat(endpoint.longestGap()).as("through the endpoint").isLessThan(FAILOVER);
                assertThat(service.longestGap()).as("through the Service").isLessThan(FAILOVER);
            }
        }

        new HostFaults(hosts).awaitRecovery(host);
        assertThat(readiness(host)).as("after the recovery").containsAll(before);
    }

    /** The probe sends two requests per second. */
    private void during(Fault fault, String host, ApiProbe probe) {
        hosts.onHost(host, fault.begin);
        try {
            var last = probe.sent() + 2 * fault.seconds;
            Awaitility.await().atMost(Duration.ofMinutes(3)).until(() -> probe.sent() > last);
            assertThat(hosts.tryOnHost(host, "curl -fks --max-time 5 https://127.0.0.1:6443/readyz")
                            .code())
                    .as("the fault is still in effect")
                    .isNotZero();
        } finally {
            hosts.onHost(host, fault.end);
        }
    }

    private void startWorkload() {
        cluster.kubectl(
                "create deployment bystander --replicas 2 --image registry.k8s.io/pause:3.10.1 --dry-run=client -o yaml | "
                        + KUBECTL + "apply -f -");
        cluster.kubectl("rollout status deployment/bystander --timeout 2m");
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
