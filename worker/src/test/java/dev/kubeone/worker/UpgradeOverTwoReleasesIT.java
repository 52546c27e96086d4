package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.kubeone.model.run.RunState;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Kills the worker (kill -9) during an upgrade across two minor releases and restarts it immediately. */
@Execution(CONCURRENT)
@Tag(Tier.NIGHTLY)
class UpgradeOverTwoReleasesIT {
    /**
     * The worker is killed when the first control plane node reaches each of the two releases, and again right after.
     */
    @Test
    void killedInTheMiddleOfEachReleaseOnTheWay(@TempDir Path folder) {
        try (var site = new Site(folder, 25)) {
            install(site);
            var wanted = ExampleCluster.named("demo", "1.35.4", 3);
            var run = site.startUpgrade(wanted);
            var tail = site.tail(run);
            var applied = 0;
            while (!tail.over()) {
                var ended = tail.completed();
                var now = ended.contains("KubeadmUpgradeApply");
                applied += now ? 1 : 0;
                if ((now || ended.contains("KubeadmUpgradeNode")) && !tail.over()) {
                    site.replaceWorker();
                }
            }
            var status = site.result(run, 300);
            assertThat(status.state()).as(String.valueOf(status.failure())).isEqualTo(RunState.DONE);
            assertThat(applied).isEqualTo(2);
            site.journals().assertEachJobRanOnce();
            var jobs = site.journals().jobs().stream().map(Journals.Job::name).toList();
            assertThat(jobs)
                    .filteredOn("KubeadmUpgradeApply"::equals)
                    .as("one for each release")
                    .hasSize(2);
            assertThat(jobs)
                    .filteredOn("UpgradeKubelet"::equals)
                    .as("kubelets skip a release")
                    .hasSameSizeAs(wanted.hosts());
            site.keepHistory(run, "upgrade-over-two-releases");
            assertThat(site.result(site.startUpgrade(wanted), 60).state()).isEqualTo(RunState.NOTHING_TO_DO);
        }
    }

    private static void install(Site site) {
        site.startWorker();
        var run = site.start(ExampleCluster.named("demo", "1.33.13", 3));
        assertThat(site.result(run, 180).state()).isEqualTo(RunState.DONE);
    }
}
