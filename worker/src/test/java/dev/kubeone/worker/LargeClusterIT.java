package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.run.RunState;
import dev.kubeone.simulation.ExampleCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Plans 500 hosts without a store for large payloads, fast enough for interactive use. */
@Isolated("it measures time")
class LargeClusterIT {
    private static final int HOSTS = 500;
    private static final Duration MOST = Duration.ofSeconds(30);

    @Test
    void fiveHundredHostsArePlannedWithinHalfAMinute(@TempDir Path folder) {
        try (var site = new Site(folder, 20)) {
            site.startWorker();
            site.awaitWorker();
            var began = System.nanoTime();
            var status = site.plan(ExampleCluster.named("large", "1.34.4", HOSTS - 3));
            var took = Duration.ofNanos(System.nanoTime() - began);
            System.out.println(HOSTS + " hosts planned in " + took.toMillis() + " ms");
            assertThat(status.state()).as(String.valueOf(status.failure())).isEqualTo(RunState.DONE);
            assertThat(took).isLessThan(MOST);
        }
    }
}
