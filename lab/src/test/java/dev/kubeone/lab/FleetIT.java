package dev.kubeone.lab;

import static dev.kubeone.lab.SimulatedFleet.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.failure.FailureKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Uses a fleet of three simulated clusters at two sites through the shipped client, with signatures. */
@Chained
@ResourceLock(LabHosts.THIRD_LANE)
class FleetIT {
    private static final String WAVES = """
            - {name: canary, soak: 2s, clusters: [{manifest: dev-1.yaml}]}
            - {name: shops, approval: true, clusters: [{manifest: prod.yaml}, {manifest: outlet.yaml}]}
            """;
    private static final String SECRET = "files: [{path: /etc/token, secret: mark3r-of-prod}]\n";
    private static final int WAITING = FailureKind.WAITING_FOR_DECISION.exitCode();
    private static final int REFUSED = FailureKind.CREDENTIALS.exitCode();

    private static SimulatedFleet fleet;

    @BeforeAll
    static void start(@TempDir Path folder) {
        fleet = new SimulatedFleet(folder);
        fleet.startWorker("east");
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    private static void want(String version, String ofProd) {
        fleet.cluster("dev-1", "east", "192.0.2.1", version, "");
        fleet.cluster("prod", "west", "192.0.2.2", version, ofProd);
        fleet.cluster("outlet", "east", "192.0.2.3", version, "");
        fleet.fleet("shops", "east", WAVES);
    }

    @Test
    @Order(1)
    void allErrorsOfAllFilesAreReportedBeforeAnythingStarts() {
        want("1.34.3", "vresions: {}\n");
        fleet.cluster("copy", "east", "192.0.2.1", "1.34.3", "");
        fleet.fleet(
                "shops",
                "east",
                WAVES.replace("2s", "2 days")
                        + "- {name: canary, clusters: [{manifest: copy.yaml}, {manifest: gone.yaml}]}\n");

        assertEnds(
                fleet.client("fleet", "apply", "-y"),
                FailureKind.MANIFEST.exitCode(),
                "fleet.yaml:6:24: waves[0].soak: expected a duration",
                "wave canary is also in waves[0].name",
                "host 192.0.2.1:22 at site east is also in waves[0].clusters[0].manifest",
                "could not read the manifest gone.yaml: no such file",
                "prod.yaml:9:1: vresions");
        assertThat(fleet.temporal().listExecutions("")).isEmpty();
    }

    @Test
    @Order(2)
    void anOfflineSiteIsNamedAndAwaited() {
        want("1.34.3", "");
        assertEnds(
                fleet.client("status", "-m", "prod.yaml"),
                FailureKind.HOST_UNREACHABLE.exitCode(),
                "site west is offline");
        assertEnds(
                fleet.client("fleet", "plan"),
                FailureKind.DONE_IN_PART.exitCode(),
                "prod: failed, site west is offline",
                "dev-1: install");

        try (var client = fleet.start(SimulatedFleet.OWNER, "fleet", "apply")) {
            SimulatedSite.patiently("the site to be named")
                    .until(() -> client.text().contains("site west is offline"));
            fleet.startWorker("west");
            assertEnds(
                    client.await(Duration.ofMinutes(3)),
                    WAITING,
                    "approval of the plans",
                    "kubeone-client fleet approve shops");
        }
        assertEnds(
                fleet.client("fleet", "apply", "-y"),
                FailureKind.HELD_BY_ANOTHER_RUN.exitCode(),
                "the fleet has an open rollout");
        fleet.client("fleet", "approve", "shops", "-y").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "shops"), WAITING, "dev-1: done", "approval of wave shops");
        fleet.client("fleet", "approve", "shops", "-y").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "shops"), 0, "done (3 done)");

        assertThat(fleet.temporal()
                        .newUntypedWorkflowStub("cluster/prod")
                        .describe()
                        .getTaskQueue())
                .isEqualTo("kubeone-simulated@west");
    }

    @Test
    @Order(3)
    void aRevokedKeyAndAParkedRunEachStopNewStarts() {
        fleet.client("schedule", "create", "-m", "prod.yaml", "--every", "300d").mustSucceed();
        want("1.35.4", SECRET);
        fleet.allow("bob", "");
        assertEnds(fleet.as("bob", "fleet", "apply", "-y"), WAITING, "approval of wave shops");

        fleet.revoke("bob");
        fleet.client("fleet", "approve", "shops", "-y").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "shops"), WAITING, "is not among the allowed signers", "2 planned");

        fleet.allow("bob", "");
        fleet.setFault("west", "prod", "failing: {KubeadmUpgradeApply: {}}\n");
        fleet.client("fleet", "retry", "shops").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "shops"), WAITING, "prod: parked", "1 planned");

        fleet.setFault("west", "prod", "");
        fleet.client("fleet", "retry", "shops").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "shops"), 0, "done (3 done)");

        assertThat(fleet.client("schedule", "describe", "prod").mustSucceed().output())
                .contains("signed by", "@bob")
                .doesNotContainIgnoringCase("outdated");
        fleet.keepHistory("fleet/shops", "fleet-revoked-and-parked");
    }

    @Test
    @Order(4)
    void theStatusShowsEveryClusterAndAPatchIsRolledOut() {
        fleet.client("backup", "list", "--cluster", "prod").mustSucceed();
        fleet.cluster("outlet", "east", "192.0.2.3", "1.35.4", "files: [{path: /etc/motd, content: hello}]\n");
        assertThat(fleet.client("fleet", "status").mustSucceed().output())
                .containsPattern("canary +dev-1 +east +1.35.4 +20\\S+ +healthy +none +2\\S+ +none +-")
                .containsPattern("shops +outlet +east +1.35.4 +20\\S+ +healthy +\\d+ change");

        want("1.35.4", SECRET);
        assertEnds(fleet.client("fleet", "patch", "-y"), WAITING, "dev-1: done");
        fleet.client("fleet", "skip", "shops", "outlet").mustSucceed();
        fleet.client("fleet", "approve", "shops", "-y").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "shops"), FailureKind.DONE_IN_PART.exitCode(), "2 done, 1 skipped");
        assertThat(fleet.client("patch", "--dry-run", "-m", "prod.yaml")
                        .mustSucceed()
                        .output())
                .contains("Nothing to do");
    }

    @Test
    @Order(5)
    void aSignerOfDevCanNeitherChangeProdNorObtainItsCredentials() {
        fleet.allow("dana", "clusters=\"dev-*\",hosts=\"192.0.2.1\",references=\"file:/key\"");
        fleet.cluster("dev-1", "east", "192.0.2.1", "1.35.4", SECRET);
        fleet.as("dana", "apply", "-y", "-m", "dev-1.yaml").mustSucceed();
        fleet.as("dana", "schedule", "create", "-m", "dev-1.yaml", "--every", "300d")
                .mustSucceed();

        assertEnds(fleet.as("dana", "apply", "-y", "-m", "prod.yaml"), REFUSED, "may not act on prod");
        assertEnds(fleet.client("kubeconfig", "prod"), 0, "server: https://192.0.2.2:6443");
        fleet.client("apply", "-y", "-m", "prod.yaml").mustSucceed();
        assertEnds(fleet.as("dana", "kubeconfig", "prod"), REFUSED, "may not act on prod");
        assertEnds(fleet.as("dana", "backup", "list", "--cluster", "prod"), REFUSED, "may not act on prod");
        fleet.cluster("dev-2", "west", "192.0.2.2", "1.35.4", "");
        assertEnds(fleet.as("dana", "kubeconfig", "-m", "dev-2.yaml"), REFUSED, "may not connect to 192.0.2.2");

        fleet.fleet("dev-all", "east", "- {name: all, approval: true, clusters: [{manifest: prod.yaml}]}\n");
        assertEnds(fleet.as("dana", "fleet", "apply", "-y"), REFUSED, "may not act on prod");
        assertEnds(fleet.client("fleet", "apply", "-y"), WAITING, "approval of wave all");
        assertEnds(fleet.as("dana", "fleet", "approve", "dev-all", "-y"), REFUSED, "may not act on prod");
        fleet.client("fleet", "cancel", "dev-all").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "dev-all"), FailureKind.CANCELLED.exitCode(), "cancelled");
    }

    @Test
    @Order(6)
    void aCancelledRolloutNamesItsParkedRunAndThenEveryCluster() {
        fleet.cluster("outlet", "east", "192.0.2.3", "1.36.3", "");
        fleet.cluster("prod", "west", "192.0.2.2", "1.36.3", SECRET);
        fleet.fleet("pair", "east", """
                - {name: first, clusters: [{manifest: outlet.yaml}]}
                - {name: second, clusters: [{manifest: prod.yaml}]}
                """);
        fleet.setFault("east", "outlet", "failing: {KubeadmUpgradeApply: {}}\n");
        assertEnds(fleet.client("fleet", "apply", "-y"), WAITING, "outlet: parked");
        fleet.client("fleet", "cancel", "pair").mustSucceed();

        assertEnds(fleet.client("fleet", "watch", "pair"), WAITING, "kubeone-client cancel outlet");
        assertEnds(
                fleet.client("fleet", "retry", "pair"), FailureKind.REFUSED_BY_GUARD.exitCode(), "nothing was retried");
        assertThat(fleet.client("history", "outlet").mustSucceed().output()).doesNotContain("decided: retry");

        fleet.client("cancel", "outlet").mustSucceed();
        var cancelled = FailureKind.CANCELLED.exitCode();
        assertEnds(
                fleet.client("fleet", "watch", "pair"),
                cancelled,
                "outlet: failed",
                "prod: planned",
                "kubeone-client fleet apply");
        assertThat(fleet.client("fleet", "watch", "pair", "-o", "json")
                        .mustExit(cancelled)
                        .output())
                .containsPattern("\"state\" ?: \"CANCELLED\"");
    }

    @Test
    @Order(7)
    void anEarlierRunIsFoundByItsPrintedId() {
        var first = fleet.client("history", "dev-1", "-o", "json")
                .json()
                .at("/run/runId")
                .asText();
        fleet.client("apply", "-y", "-m", "dev-1.yaml").mustSucceed();

        assertEnds(fleet.client("history", "dev-1", "--run", first), 0, "run " + first);
        assertEnds(fleet.client("history", "dev-1", "--run", "0123456789ab"), 2, "kubeone-client history dev-1");
    }

    @Test
    @Order(8)
    void aScheduleKeepsItsTimeZone() {
        fleet.client("schedule", "update", "-m", "prod.yaml", "--cron", "0 3 29 2 *", "--time-zone", "Asia/Tokyo")
                .mustSucceed();

        assertEnds(
                fleet.client("schedule", "update", "-m", "prod.yaml", "--cron", "0 12 29 2 *"),
                0,
                "Asia/Tokyo",
                "02-29 03:00");
    }

    @Test
    @Order(9)
    void whatIsNotSimulatedIsRefused() {
        fleet.client("backup", "create", "dev-1").mustSucceed();
        for (var command : List.of("restore latest -y", "etcd recover --dry-run", "config import")) {
            assertEnds(fleet.client((command + " -m dev-1.yaml").split(" ")), 2, "is not simulated");
        }
    }

    @Test
    @Order(10)
    void anUpdateThatIsNewerThanThePlansNeedsOneApproval() {
        var clusters = fleet.clusters(3, 1, "1.35.4");
        fleet.fleet("three", "east", "- {name: all, concurrency: 3, clusters: " + clusters + "}\n");
        fleet.client("fleet", "apply", "-y").mustSucceed();
        fleet.fleet(
                "three",
                "east",
                "- {name: canary, clusters: %s}\n- {name: rest, approval: true, clusters: %s}\n"
                        .formatted(clusters.subList(0, 1), clusters.subList(1, 3)));
        assertEnds(fleet.client("fleet", "patch", "-y"), WAITING, "c-0: done");
        List.of("c-1", "c-2").forEach(host -> fleet.setFault("east", host, "facts: {update: 3.0.19-1}"));
        fleet.client("fleet", "approve", "three", "-y").mustSucceed();

        assertEnds(
                fleet.client("fleet", "watch", "three"),
                WAITING,
                "newer than the rollout's plans: openssl=3.0.19-1",
                "kubeone-client approve c-1");

        fleet.client("approve", "c-1", "-y").mustSucceed();
        assertEnds(fleet.client("fleet", "watch", "three"), 0, "done (3 done)");
    }

    @Test
    @Order(11)
    void aFleetThatCouldExceedTemporalsLimitsIsRefused() {
        var invalid = FailureKind.MANIFEST.exitCode();
        fleet.fleet("large", "east", "- {name: all, clusters: " + fleet.clusters(200, 30, "1.35.4") + "}\n");
        assertEnds(fleet.client("fleet", "apply", "-y"), invalid, "but the limit is 40 MB", "several fleets");

        fleet.fleet("large", "east", "- {name: all, soak: 1h, clusters: " + fleet.clusters(32, 1, "1.35.4") + "}\n");
        for (var n = 0; n < 32; n++) {
            fleet.cluster(
                    "c-" + n,
                    "east",
                    "10.0." + n + ".1",
                    "1.35.4",
                    "files: [{path: /etc/a, content: %s}, {path: /etc/b, content: %<s}]\n"
                            .formatted("x".repeat(37_000)));
        }
        assertEnds(fleet.client("fleet", "apply", "-y"), invalid, "but the limit is 3 MB", "several waves");
    }
}
