package dev.kubeone.lab;

import static dev.kubeone.lab.SimulatedFleet.assertEnds;
import static dev.kubeone.lab.SimulatedSite.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.messages.StepInput;
import dev.kubeone.testing.NeedsLab;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.history.v1.HistoryEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The shipped client and worker replace all hosts of a simulated cluster that has both kinds of schedule. */
@NeedsLab
@ResourceLock(LabHosts.SECOND_LANE)
@Chained
class ReplaceHostsIT {

    private static final int REFUSED = 21;
    private static final int WAITING = 23;

    private static SimulatedSite site;

    @BeforeAll
    static void install(@TempDir Path folder) {
        site = new SimulatedSite(folder);
        site.startWorker("signatures");
        useHosts(1);
        site.client("apply", "-y").mustSucceed();
        site.client("schedule", "create", "--every", "300d", "--fix", "all").mustSucceed();
        site.client("backup", "schedule", "create", "--every", "300d").mustSucceed();
        useHosts(2);
    }

    @AfterAll
    static void stop() {
        if (site != null) {
            site.close();
        }
    }

    /** Each generation has other names, addresses and SSH settings. Its nodes register their private addresses. */
    private static void useHosts(int generation) {
        var host = "{publicAddress: 192.0.2.%1$d%2$d, privateAddress: 198.51.100.%1$d%2$d, hostname: %3$s-%1$d%2$d,"
                + " sshUsername: op%1$d, sshPrivateKeyFile: /key}";
        site.setManifest("""
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: prod
                versions: {kubernetes: 1.35.4}
                cloudProvider: {none: {}}
                apiEndpoint: {host: 192.0.2.100}
                controlPlane: {hosts: %s}
                staticWorkers: {hosts: %s}
                """.formatted(
                Stream.of(1, 2, 3).map(n -> host.formatted(generation, n, "cp")).toList(),
                Stream.of(4, 5).map(n -> host.formatted(generation, n, "w")).toList()));
    }

    @Test
    @Order(1)
    void aSecondClusterIsRefusedAndTheFirstStaysReachable() throws IOException {
        assertEnds(
                site.client("apply", "-y"),
                REFUSED,
                "[FormerCluster]",
                "still runs on cp-11 (192.0.2.11)",
                "apply --remove-hosts");

        assertReachable();
        assertEnds(site.client("drift", CLUSTER), 0, "Nothing to do");
        site.fire();
        assertThat(firing()).isEqualTo("NOTHING_TO_DO");
    }

    @Test
    @Order(2)
    void theReplacementIsPlannedAndRehearsed() {
        assertEnds(
                site.client("plan", "--remove-hosts"),
                0,
                "add 5 hosts, remove 5 hosts",
                "Remove control plane cp-11 (then 3 etcd members)",
                "w-14 | w-15");
        assertEnds(
                site.client("rehearse", "--remove-hosts", "--held", "w-14"),
                0,
                "the current state of the hosts",
                "w-14: drain the node",
                "Remove workers, batch 2 of 2");
    }

    @Test
    @Order(3)
    void aCancellationBeforeTheFirstControlPlaneJoinsLeavesTheClusterReachable() throws IOException {
        assertEnds(
                site.client("apply", "-y", "--remove-hosts", "--approve-each", "control-plane"),
                WAITING,
                "Add control plane cp-21");
        cancel();

        assertReachable();
        assertScheduleOnlyReports();
    }

    @Test
    @Order(4)
    void aCancellationAfterTheLastControlPlaneHasLeftLeavesTheClusterReachable() throws IOException {
        assertEnds(
                site.client("apply", "-y", "--remove-hosts", "--approve-each", "batch"),
                WAITING,
                "Remove workers, batch 1 of 2");
        cancel();

        assertReachable();
        assertScheduleOnlyReports();
    }

    @Test
    @Order(5)
    void theSameCommandFinishesWithTheSshSettingsOfThePreviousManifest() throws IOException {
        assertEnds(site.client("apply", "-y", "--remove-hosts"), 0, "remove 2 hosts");

        assertThat(site.temporal().fetchHistory(Names.clusterWorkflow(CLUSTER)).getEvents().stream()
                        .map(HistoryEvent::getActivityTaskScheduledEventAttributes)
                        .filter(activity -> activity.getActivityType().getName().equals("ResetHost"))
                        .map(activity -> site.temporal()
                                .getOptions()
                                .getDataConverter()
                                .fromPayload(activity.getInput().getPayloads(0), StepInput.class, StepInput.class)
                                .target())
                        .map(host -> host.sshUsername() + "@" + host.publicAddress()))
                .containsExactly("op1@192.0.2.14", "op1@192.0.2.15");
        assertReachable();
        site.client("status", "-m", "kubeone.yaml").mustSucceed();
        site.fire();
        assertThat(firing()).isEqualTo("NOTHING_TO_DO");
        assertThat(site.json("schedule", "describe", CLUSTER).path("attention").asText())
                .isEmpty();
    }

    @Test
    @Order(6)
    void afterAResetAnInstallOnOtherHostsNamesTheNewestBackup() throws IOException {
        site.client("start-reset", "-y").mustSucceed();
        var newest = site.json("backup", "list").at("/backups/0/name").asText();
        useHosts(3);

        assertEnds(site.client("plan"), 0, "kubeadm init", "kubeone-client restore " + newest);
    }

    private static void cancel() {
        site.client("cancel", CLUSTER).mustSucceed();
        site.awaitRun();
    }

    private static void assertReachable() throws IOException {
        site.client("kubeconfig", CLUSTER).mustSucceed();
        site.client("kubeconfig", "-m", "kubeone.yaml").mustSucceed();
        assertThat(site.client("status", "-m", "kubeone.yaml", "-o", "json").output())
                .containsPattern("\"api\" *: *\\{\\s*\"version\" *: *\"1.35.4\"");
        site.client("backup", "create", CLUSTER).mustSucceed();
        assertThat(site.fireBackup().path("lastMessage").asText()).startsWith("created ");
    }

    /** It has the new manifest, which it must not apply without the run that was canceled. */
    private static void assertScheduleOnlyReports() throws IOException {
        site.fire();
        assertThat(firing()).isEqualTo("DRIFT_FOUND");
        assertThat(site.json("history", CLUSTER).at("/run/steps")).isEmpty();
        assertThat(site.json("schedule", "describe", CLUSTER).path("attention").asText())
                .contains("apply --remove-hosts");
    }

    private static String firing() throws IOException {
        return site.json("schedule", "describe", CLUSTER)
                .at("/lastFiring/outcome")
                .asText();
    }
}
