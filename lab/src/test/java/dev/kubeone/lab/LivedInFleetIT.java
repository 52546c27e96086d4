package dev.kubeone.lab;

import static dev.kubeone.lab.SimulatedFleet.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.fleet.ClusterProgress.State;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolls out to simulated clusters at two sites on which other things happen, and follows the rollouts by webhook. */
@Chained
@Tag(Tier.NIGHTLY)
class LivedInFleetIT {
    private static final int WAITING = FailureKind.WAITING_FOR_DECISION.exitCode();
    private static final String WAVES = """
            - {name: canary, clusters: [{manifest: dev.yaml}]}
            - {name: shops, approval: true, clusters: [{manifest: prod.yaml}]}
            """;
    private static final String WORKER = """
            staticWorkers:
              hosts: [{publicAddress: 192.0.2.3, hostname: prod-w, sshUsername: op, sshPrivateKeyFile: /key}]
            """;
    private static final List<JsonNode> NOTICES = new CopyOnWriteArrayList<>();

    private static HttpServer webhook;
    private static SimulatedFleet fleet;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            NOTICES.add(new ObjectMapper().readTree(exchange.getRequestBody()));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
        var notifying = Map.of(
                "KUBEONE_WEBHOOK_URL",
                "http://127.0.0.1:" + webhook.getAddress().getPort() + "/",
                "KUBEONE_WEBHOOK_SECRET",
                "shared");
        fleet = new SimulatedFleet(folder);
        fleet.startWorker("east", notifying);
        fleet.startWorker("west", notifying);
        want("1.33.13", "first");
        fleet.fleet("shops", "east", WAVES.replace("approval: true, ", ""));
        fleet.client("fleet", "apply", "-y").mustSucceed();
        fleet.fleet("shops", "east", WAVES);
    }

    @AfterAll
    static void stop() {
        webhook.stop(0);
        if (fleet != null) {
            fleet.close();
        }
    }

    private static void want(String version, String motd) {
        var file = "files: [{path: /etc/motd, content: " + motd + "}, {path: /etc/token, secret: mark3r}]\n";
        fleet.cluster("dev", "east", "192.0.2.1", version, file);
        fleet.cluster("prod", "west", "192.0.2.2", version, file + WORKER);
    }

    private static void rollOutTheCanary() {
        NOTICES.clear();
        assertEnds(fleet.client("fleet", "apply", "-y"), WAITING, "approval of wave shops");
    }

    @Test
    @Order(1)
    void aManifestThatWasAppliedMeanwhileIsReplacedOnlyAfterAnApproval() {
        want("1.33.13", "second");
        rollOutTheCanary();
        assertNotified("waiting", "shops", "", "approval of wave shops", "kubeone-client fleet approve shops");
        want("1.33.13", "hotfix");
        fleet.client("apply", "-y", "-m", "prod.yaml").mustSucceed();

        fleet.client("fleet", "approve", "shops", "-y").mustSucceed();
        assertEnds(
                fleet.client("fleet", "watch", "shops"),
                WAITING,
                "another manifest was applied",
                "kubeone-client approve prod");
        assertNotified("waiting", "", "prod", "another manifest was applied", "kubeone-client status prod");
        assertEnds(fleet.client("plan", "-m", "prod.yaml"), 0, "Nothing to do");

        fleet.setFault("west", "prod", "atLeastMs: 8000\n");
        fleet.client("approve", "prod", "-y").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "shops"), 0, "done (2 done)");
        fleet.setFault("west", "prod", "");
        fleet.keepHistory("cluster/prod", "fleet-run-approved-again");
        want("1.33.13", "second");
        assertEnds(fleet.client("plan", "-m", "prod.yaml"), 0, "Nothing to do");
    }

    @Test
    @Order(2)
    void aBackupIsImportedAtTheSiteOfItsCluster() {
        fleet.client("backup", "create", "-m", "prod.yaml").mustSucceed();
        fleet.client("backup", "download", "latest", "prod.age", "--cluster", "prod")
                .mustSucceed();
        fleet.client("backup", "delete", "latest", "-y", "--cluster", "prod").mustSucceed();
        fleet.client("backup", "import", "prod.age", "--site", "west").mustSucceed();
        assertEnds(fleet.client("backup", "verify", "latest", "--cluster", "prod"), 0, "Verified");
    }

    @Test
    @Order(3)
    void aLockedClusterIsNamedAndAwaited() {
        want("1.34.3", "second");
        rollOutTheCanary();

        want("1.33.13", "second");
        fleet.setFault("west", "prod", "atLeastMs: 2000\n");
        fleet.client("reboot", "-y", "--detach", "-m", "prod.yaml").mustSucceed();
        fleet.client("pause", "prod").mustSucceed();
        fleet.setFault("west", "prod", "");
        fleet.client("fleet", "approve", "shops", "-y").mustSucceed();
        fleet.await("shops", status -> status.clusters().get(1).detail().contains("another run to finish"));

        fleet.client("resume", "prod").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "shops"), 0, "done (2 done)");
        assertThat(fleet.client("fleet", "status").output()).containsPattern("prod +west +1.34.3 ");
    }

    @Test
    @Order(4)
    void aHostThatIsDownStopsTheRolloutUntilItIsRetried() {
        want("1.35.4", "second");
        rollOutTheCanary();
        fleet.setFault("west", "prod", "unreachableUntil: " + Long.MAX_VALUE + "\n");
        fleet.client("fleet", "approve", "shops", "-y").mustSucceed();

        assertEnds(fleet.client("fleet", "watch", "shops"), WAITING, "prod: failed");
        assertNotified("waiting", "shops", "prod", "prod to recover", "kubeone-client fleet watch shops");

        fleet.setFault("west", "prod", "");
        fleet.client("fleet", "retry", "shops").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "shops"), 0, "done (2 done)");
    }

    @Test
    @Order(5)
    void aClusterThatWasResetMeanwhileIsNotInstalledAgain() {
        want("1.35.4", "third");
        rollOutTheCanary();
        fleet.client("reset", "-y", "-m", "prod.yaml").mustSucceed();
        fleet.client("fleet", "approve", "shops", "-y").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "shops"), WAITING, "the cluster was removed or stopped");

        fleet.client("cancel", "prod").mustSucceed();
        fleet.await("shops", status -> status.clusters().get(1).state() == State.FAILED);
        fleet.client("fleet", "skip", "shops", "prod").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "shops"), FailureKind.DONE_IN_PART.exitCode(), "1 done, 1 skipped");
        assertNotified("ended", "shops", "", "failed or skipped: prod", "kubeone-client fleet watch shops");
        fleet.keepHistory("fleet/shops", "fleet-notifying");
    }

    @Test
    @Order(6)
    void aManifestWhoseSecretsAreOnlyEncryptedAgainCountsAsTheSame() {
        fleet.client("schedule", "create", "-m", "dev.yaml", "--every", "300d").mustSucceed();
        fleet.client("certificates", "renew", "-y", "-m", "dev.yaml").mustSucceed();
        fleet.setFault("east", "dev", "facts: {sysctl.net.ipv4.ip_forward: '0'}\nfailing: {PrepareOs: {}}\n");
        assertEnds(fleet.client("apply", "-y", "-m", "dev.yaml"), WAITING, "prepare the operating system");
        fleet.client("cancel", "dev", "--now", "--reason", "a test").mustSucceed();
        assertThat(fleet.client("schedule", "describe", "dev").mustSucceed().output())
                .doesNotContain("outdated");

        fleet.cluster(
                "dev",
                "east",
                "192.0.2.1",
                "1.35.4",
                "files: [{path: /etc/motd, content: third}, {path: /etc/token, secret: other}]\n");
        assertEnds(fleet.client("apply", "-y", "-m", "dev.yaml"), WAITING, "prepare the operating system");
        assertThat(fleet.client("schedule", "describe", "dev").mustSucceed().output())
                .contains("outdated");
    }

    private static void assertNotified(String event, String name, String cluster, String what, String next) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(NOTICES)
                        .filteredOn(notice -> notice.path("what").asText().contains(what))
                        .map(notice -> Stream.of("event", "fleet", "cluster", "next")
                                .map(field -> notice.path(field).asText())
                                .toList())
                        .containsExactly(List.of(event, name, cluster, next)));
    }
}
