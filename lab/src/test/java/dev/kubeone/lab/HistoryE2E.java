package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes one cluster through an upgrade, reboots, a lost disk and two restores, and accounts for every write. */
@OnLabHosts
@Tag("long")
class HistoryE2E {
    /** Also used with one control plane. Stops etcd, hides its data like a disk that did not mount, and starts it. */
    static final String LOSE_DISK = """
            set -e
            mv /etc/kubernetes/manifests/etcd.yaml /root/
            timeout 60 sh -c 'while pgrep -x etcd; do sleep 0.5; done'
            mv /var/lib/etcd/member /root/lost-member
            mv /root/etcd.yaml /etc/kubernetes/manifests/
            timeout 180 sh -c 'until test -d /var/lib/etcd/member; do sleep 0.5; done'
            """;

    private LabCluster lab;
    private LabHosts hosts;
    private ChangingCluster cluster;

    @Test
    void noAcknowledgedWriteIsLost() throws Exception {
        try (var started = new LabCluster(3, 2, Map.of())) {
            install(started);
            try (var ledger = new WriteLedger(
                    hosts,
                    cluster.controlPlanes.stream().map(cluster::addressOf).toList())) {
                hosts.onHost(hosts.controlPlane(1), "! ls /var/lib/etcd/member/snap/*.snap");
                cluster.version("1.34.3");
                run("apply", "-y");
                ledger.assertComplete("the upgrade");

                cluster.controlPlanes.forEach(this::reboot);
                ledger.assertComplete("the reboots");
                run("etcd", "status");

                run("backup", "create");
                var backup = newestBackup();
                hosts.onHost(hosts.controlPlane(3), LOSE_DISK);
                assertNeverServes(hosts, hosts.controlPlane(3));
                assertThat(run("apply", "-y")).contains("remove etcd member " + hosts.controlPlane(3));
                ledger.assertComplete("the lost disk");

                cluster.workers.set(0, hosts.worker(2));
                run("apply", "-y", "--remove-hosts");
                var plan = run("restore", backup.path("name").asText(), "--dry-run");
                assertThat(plan)
                        .containsPattern("return with the backup.*" + hosts.worker(1))
                        .containsPattern("lose their Node.*labels.*" + hosts.worker(2));
                restore(ledger, backup, backup.path("name").asText());
                ledger.assertComplete("the restore");
                run("apply", "-y", "--remove-hosts");

                run("rotate", "ca", "-y");
                restore(ledger, newestBackup(), "latest");
                ledger.assertComplete("the restore during a CA rotation");
            }
            cluster.assertHealthy();
        }
    }

    private void install(LabCluster started) {
        lab = started;
        hosts = lab.hosts();
        cluster = new ChangingCluster(lab, "history", hosts.manifest("history"), "");
        IntStream.rangeClosed(1, 3).mapToObj(hosts::controlPlane).forEach(cluster.controlPlanes::add);
        cluster.workers.add(hosts.worker(1));
        cluster.version("1.33.4");
        run("apply", "-y");
        cluster.writeData();
    }

    private void reboot(String host) {
        hosts.lab("reboot", host);
        Awaitility.await("the API server on " + host)
                .atMost(Duration.ofMinutes(3))
                .until(() -> hosts.soon(host, "curl -fks https://127.0.0.1:6443/readyz"));
        assertThat(hosts.onHost(
                                host,
                                "grep -o 'switched to configuration[^\"]*' $(ls -t /var/log/pods/kube-system_etcd-*/etcd/*.log | head -1) | tail -1")
                        .strip())
                .as("raft's voters on " + host)
                .matches(".* voters=\\(\\d+ \\d+ \\d+\\)");
    }

    static void assertNeverServes(LabHosts hosts, String host) {
        assertThat(hosts.tryOnHost(
                                host,
                                "timeout 25 sh -c 'until curl -fs http://127.0.0.1:2381/health; do sleep 0.5; done'")
                        .code())
                .as("the wait for a member without data times out")
                .isEqualTo(124);
    }

    private void restore(WriteLedger ledger, JsonNode backup, String name) {
        var revision = backup.findValue("revision").asLong();
        ledger.announceRestoreOf(revision);
        assertThat(run("restore", name, "-y")).contains(backup.path("name").asText(), "newer objects");
    }

    private JsonNode newestBackup() throws IOException {
        return new ObjectMapper().readTree(run("backup", "list", "-o", "json")).at("/backups/0");
    }

    private String run(String... command) {
        var arguments = Stream.concat(
                Stream.of(command), Stream.of("-m", cluster.manifest().toString()));
        try (var client = lab.startClient(arguments.toList())) {
            var ended = client.await(Duration.ofMinutes(20)).mustSucceed();
            System.out.println(String.join(" ", command) + ": " + ended.took().toSeconds() + " s");
            return ended.output();
        }
    }
}
