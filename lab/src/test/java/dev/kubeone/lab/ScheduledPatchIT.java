package dev.kubeone.lab;

import static dev.kubeone.lab.SimulatedSite.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.NeedsLab;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A schedule patches within the maintenance windows, on the authority of its signer. */
@NeedsLab
@ResourceLock(LabHosts.USUAL)
@Tag(Tier.NIGHTLY)
class ScheduledPatchIT {
    @Test
    void aFiringPatchesOnlyWithinAWindowAndWithTheRoleToApprove(@TempDir Path folder) throws IOException {
        try (var site = new SimulatedSite(folder)) {
            site.startWorker("signatures");
            site.client("apply", "-y").mustSucceed();
            site.allow("bob", "kubeone:operate");
            site.as("bob", "schedule", "create", "--every", "300d", "--patch", "security")
                    .mustSucceed();
            assertThat(fire(site)).contains("kubeone:approve");

            var now = LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
            var window = "upgrade: {windows: [{from: '%s', until: '%s'}]}\n";
            var manifest = Files.readString(folder.resolve("kubeone.yaml"));
            LabCluster.write(
                    folder.resolve("kubeone.yaml"), manifest + window.formatted(now.plusHours(2), now.plusHours(3)));
            site.client("schedule", "update", "--fix", "labels").mustSucceed();
            assertThat(fire(site)).contains("patching is deferred until");
            assertThat(site.client("patch", "--dry-run").mustSucceed().output())
                    .contains("openssl: 3.0.17-1 → 3.0.18-1");

            LabCluster.write(
                    folder.resolve("kubeone.yaml"), manifest + window.formatted(now.minusHours(1), now.plusHours(1)));
            site.client("apply", "-y").mustSucceed();
            assertThat(fire(site)).contains("installs security updates", "patch: done");
            assertThat(fire(site)).contains("patch: nothing to do");

            LabCluster.write(folder.resolve("kubeone.yaml"), manifest);
            assertThat(site.client("reboot", "-y").mustSucceed().output()).doesNotContain("outdated");
            var schedule = site.json("schedule", "update", "--patch", "none");
            assertThat(schedule.at("/fix").asText()).isEqualTo("labels");
            assertThat(fire(site)).doesNotContain("patch");
        }
    }

    private static String fire(SimulatedSite site) {
        site.fire();
        return site.client("schedule", "describe", CLUSTER).mustSucceed().output();
    }
}
