package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.run.RunState;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans 500 hosts without a store for large payloads. */
@Tag(Tier.RELEASE)
class LargeClusterIT {
    private static final int HOSTS = 500;

    @Test
    void fiveHundredHostsArePlanned(@TempDir Path folder) {
        try (var site = new Site(folder, 20)) {
            site.startWorker();
            site.awaitWorker();
            var status = site.plan(ExampleCluster.named("large", "1.34.4", HOSTS - 3));
            assertThat(status.state()).as(String.valueOf(status.failure())).isEqualTo(RunState.DONE);
        }
    }
}
