package dev.kubeone.lab;

import java.time.Duration;
import java.util.Random;
import org.awaitility.Awaitility;

/** Sends SIGKILL to the worker at random times during a run, and starts a new worker each time. */
final class RandomKills {
    private final Random random;

    /** Prints the seed, so that a failure can be reproduced with -Dkubeone.seed. */
    RandomKills() {
        var seed = Long.getLong("kubeone.seed", System.nanoTime() % 1_000_000);
        System.out.println("random seed: " + seed);
        random = new Random(seed);
    }

    /**
     * @param client the command that watches the run; no worker is killed after it exits
     * @param most the maximum delay before a kill, in seconds
     * @return the number of workers killed
     */
    int during(LabCluster cluster, Program client, int kills, int least, int most) {
        for (var kill = 0; kill < kills; kill++) {
            var pause = Duration.ofSeconds(least).plusMillis(random.nextInt((most - least) * 1000));
            var until = System.nanoTime() + pause.toNanos();
            Awaitility.await("kill " + (kill + 1))
                    .atMost(pause.plusSeconds(30))
                    .until(() -> System.nanoTime() > until || !client.alive());
            if (!client.alive()) {
                return kill;
            }
            cluster.killWorker();
            cluster.startWorker();
        }
        return kills;
    }
}
