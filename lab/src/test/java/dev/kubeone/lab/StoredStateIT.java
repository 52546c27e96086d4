package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.NeedsLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens the state directory of each released format, as recorded by lab/lib/record-state.sh. */
@NeedsLab
@ResourceLock(LabHosts.SECOND_LANE)
class StoredStateIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "6803070, false",
        "2f2b66ef, true",
        "c6061f34, true",
        "411cd5c2, true",
        "9264df33, true",
        "75c26e06, true"
    })
    void theOpenRunContinuesAndEverythingElseIsReadable(String release, boolean signed) throws IOException {
        var archive = Checkout.ROOT.resolve("lab/src/test/resources/stored-state/" + release + ".tar.gz");
        Program.run(Map.of(), "tar", "-C", directory.toString(), "-xzf", archive.toString())
                .mustSucceed();
        var keyFile = directory.resolve("kubeone/worker-key.json");
        var key = Files.readString(keyFile);

        try (var local = new LocalClient(directory)) {
            local.client("local", "start").mustSucceed();
            assertThat(local.client("status", "prod").output()).contains("an injected fault");

            var runs = local.json("history", "prod").path("runs");
            assertThat(runs).hasSize(2);
            var install =
                    local.json("history", "prod", "--run", runs.at("/1/runId").asText());
            assertThat(install.at("/run/state").asText()).isEqualTo("DONE");
            assertThat(install.at("/run/steps").findValuesAsText("name")).contains("KubeadmInit");
            assertThat(local.client("backup", "list", "prod").mustSucceed().output())
                    .containsPattern("snapshot .* 1\\.33\\.13");
            assertThat(directory.resolve("kubeone/snapshots/prod")).isEmptyDirectory();

            if (!signed) {
                local.client("sign", "-y").mustSucceed();
            }
            continueUpgrade(local);
            fireSchedule(local);

            local.client("apply", "-y").mustSucceed();
            local.client("drift", "prod").mustSucceed();
            assertThat(keyFile).hasContent(key);
        }
    }

    private static void continueUpgrade(LocalClient local) throws IOException {
        local.client("retry", "prod").mustSucceed();
        var watched = local.client("watch", "prod");

        var steps = local.json("history", "prod").at("/run/steps");
        assertThat(steps.findValuesAsText("name")).contains("KubeadmUpgradeApply");
        assertThat(steps.findValuesAsText("state")).as(watched.output()).containsOnly("DONE");
        // A stored plan can lack what this release adds to hosts, which the final observation reports.
        assertThat(watched.code()).as(watched.output()).isEqualTo(10);
        assertThat(watched.output()).contains("the cluster still differs from the manifest");
    }

    private static void fireSchedule(LocalClient local) {
        local.client("schedule", "trigger", "prod").mustSucceed();
        var outcome = SimulatedSite.patiently("the schedule's run to finish")
                .until(
                        () -> local.json("schedule", "describe", "prod")
                                .at("/lastFiring/outcome")
                                .asText(),
                        text -> !text.isEmpty() && !text.equals("RUNNING"));
        assertThat(outcome).isEqualTo("DRIFT_FOUND");
    }

    @Test
    void theFormatOfThisBuildFollowsTheReleasedOnes() throws IOException {
        try (var files = Files.list(Checkout.ROOT.resolve("lab/src/test/resources/stored-state"))) {
            var released =
                    files.filter(file -> file.toString().endsWith(".tar.gz")).count();
            assertThat(Checkout.ROOT.resolve("target/kubeone/lib/format"))
                    .as("raise distribution/src/assembly/format.txt after recording a format")
                    .hasContent(String.valueOf(released + 1));
        }
    }
}
