package dev.kubeone.lab;

import static dev.kubeone.lab.SimulatedFleet.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import io.temporal.api.sdk.v1.WorkflowMetadata;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Pastes the commands that refused, parked and cancelled runs suggest, on simulated clusters whose files have no default names. */
@Chained
@ResourceLock(LabHosts.USUAL)
class FollowedHintsIT {
    private static final int REFUSED = 21;
    private static final int WAITING = 23;
    private static final int CANCELLED = 24;
    private static final String WORKER = "c-0-w-2";

    private static SimulatedFleet fleet;
    private static Path directory;

    @BeforeAll
    static void start(@TempDir Path folder) {
        directory = folder;
        fleet = new SimulatedFleet(folder);
        fleet.startWorker("east");
        fleet.clusters(1, 2, "1.35.4");
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    @Test
    @Order(1)
    void aRefusedRun() throws IOException {
        saveAsUtf16("c-0.yaml", "c-0.yaml");

        run(hint(run("reboot -y -m c-0.yaml").mustExit(REFUSED), "install it:") + " -y")
                .mustSucceed();
    }

    @Test
    @Order(2)
    void aParkedRun() {
        fleet.setFault(
                "east",
                WORKER,
                "failing: {CheckBoot: {}}\nfacts: {check.dns: \"unusableServers\\t127.0.0.1\\t/etc/resolv.conf\"}");
        var parked = run("reboot -y -m c-0.yaml --hosts " + WORKER).mustExit(WAITING);

        assertThat(run("status c-0").output()).containsPattern("found on the host: .*resolv");
        assertThat(fleet.temporal()
                        .newUntypedWorkflowStub("cluster/c-0")
                        .query("__temporal_workflow_metadata", WorkflowMetadata.class)
                        .getCurrentDetails())
                .as("the Web UI")
                .containsPattern("found on the host.*resolv");
        fleet.setFault("east", WORKER, "");
        run(hint(parked, "retry the step:")).mustSucceed();
        run("watch c-0").mustSucceed();
    }

    @Test
    @Order(3)
    void aCancelledPatch() {
        assertThat(cancelAndResolve("patch --security-only --hosts " + WORKER, "InstallUpdates", "CORDONED"))
                .isEqualTo("patch --security-only --hosts " + WORKER + " -m c-0.yaml");
        assertEnds(run("plan -m c-0.yaml"), 0, "Nothing to do");
    }

    @Test
    @Order(4)
    void aCancelledRollout() throws IOException {
        fleet.fleet("all", "east", "- {name: all, clusters: [{manifest: c-0.yaml}]}\n");
        saveAsUtf16("fleet.yaml", "all.yaml");
        run("fleet patch -f all.yaml --security-only").mustExit(WAITING);
        run("fleet cancel all").mustSucceed();

        var again = hint(run("fleet watch all").mustExit(CANCELLED), "remaining clusters:");

        assertThat(again).isEqualTo("fleet patch --security-only -f all.yaml");
        run(again + " -y").mustSucceed();
    }

    @Test
    @Order(5)
    void aCancelledUpgrade() {
        fleet.clusters(1, 2, "1.36.3");

        assertThat(cancelAndResolve("start-upgrade", "UpgradeKubelet", "MIXED_VERSIONS"))
                .isEqualTo("start-upgrade -m c-0.yaml");
        run("drift -m c-0.yaml").mustSucceed();
    }

    @Test
    @Order(6)
    void aCancelledRemoval() {
        fleet.clusters(1, 1, "1.36.3");

        assertThat(cancelAndResolve("apply --remove-hosts", "ResetHost", "UNFINISHED_REMOVAL"))
                .isEqualTo("apply --remove-hosts -m c-0.yaml");
        fleet.clusters(1, 2, "1.36.3");
        run("apply -y -m c-0.yaml").mustSucceed();
    }

    @Test
    @Order(7)
    void aCancelledReset() {
        assertThat(cancelAndResolve("reset --remove-binaries", "ResetHost", "UNFINISHED_REMOVAL"))
                .endsWith("reset --remove-binaries -m c-0.yaml");
    }

    /** Returns the command that has resolved what the run left behind. */
    private static String cancelAndResolve(String command, String failing, String left) {
        fleet.setFault("east", WORKER, "failing: {" + failing + ": {}}");
        run(hint(run(command + " -y -m c-0.yaml").mustExit(WAITING), "cancel the run:"))
                .mustSucceed();
        var next = hint(run("watch c-0").mustExit(CANCELLED), "to resolve it:");
        var json = run("status c-0 -o json").json().at("/run/leftBehind/0");
        assertThat(json.path("kind").asText()).isEqualTo(left);
        assertThat(json.path("next").asText()).isEqualTo("kubeone-client " + next);
        fleet.setFault("east", WORKER, "");
        assertThat(run(next + " -y").mustSucceed().output()).doesNotContain("Left behind");
        return next;
    }

    private static void saveAsUtf16(String from, String to) throws IOException {
        Files.writeString(
                directory.resolve(to), "\uFEFF" + Files.readString(directory.resolve(from)), StandardCharsets.UTF_16LE);
    }

    private static Program.Ended run(String command) {
        return fleet.client(command.split(" "));
    }

    private static String hint(Program.Ended ended, String label) {
        var hint = Pattern.compile(label + "\\s+kubeone-client (.*)").matcher(ended.output());
        assertThat(hint.find()).as(ended.output()).isTrue();
        return hint.group(1);
    }
}
