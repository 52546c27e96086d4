package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares a sequential script with {@code start-upgrade} by alternately upgrading identical clusters of three control
 * plane nodes and a worker node. Each upgrade runs with ten requests per second through the load balancer and a
 * Deployment that has a disruption budget. Use {@code -Dkubeone.rounds=3} for three rounds.
 */
@OnLabHosts
@Tag("long")
class UpgradeRaceE2E {
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final int PER_SECOND = 10;

    /** The maximum duration, as a fraction of the sequential script's duration. */
    private static final double MOST = 0.8;

    @Test
    void oursTakesLessTimeAndTheApiAnswersMoreOften() {
        for (var round = 1; round <= Integer.getInteger("kubeone.rounds", 1); round++) {
            var plain = plain();
            var ours = ours();
            System.out.println("round " + round + "\n  plain script   " + plain + "\n  start-upgrade  " + ours);
            System.out.printf("  ratio          %.2f%n", ours.seconds() / (double) plain.seconds());
            assertThat(ours.seconds()).isLessThanOrEqualTo((long) (MOST * plain.seconds()));
            assertThat(ours.badShare()).isLessThanOrEqualTo(plain.badShare());
            assertThat(ours.breaches()).isZero();
        }
    }

    private static Took plain() {
        try (var hosts = new LabHosts(3, 1)) {
            var plain = new PlainCluster(hosts, 3);
            plain.run("install", FROM);
            try (var probe = new ApiProbe(hosts, PER_SECOND);
                    var workload = new GuardedWorkload(hosts, probe)) {
                return Took.of(plain.run("upgrade", TO), probe, workload);
            }
        }
    }

    private static Took ours() {
        try (var cluster = new LabCluster(3, 1, Map.of())) {
            var old = cluster.write("old", cluster.hosts().manifest("raced").replace(TO, FROM));
            cluster.install(old).mustSucceed();
            try (var probe = new ApiProbe(cluster.hosts(), PER_SECOND);
                    var workload = new GuardedWorkload(cluster.hosts(), probe);
                    var client = cluster.startUpgrade(cluster.manifest("raced"))) {
                return Took.of(client.await(Duration.ofMinutes(20)).mustSucceed(), probe, workload);
            }
        }
    }

    /** The duration of an upgrade and the disruption that clients observed. */
    private record Took(long seconds, int bad, int sent, int breaches, int looks) {
        static Took of(Program.Ended ended, ApiProbe probe, GuardedWorkload workload) {
            probe.bad().forEach(System.out::println);
            return new Took(
                    ended.took().toSeconds(),
                    probe.bad().size(),
                    probe.sent(),
                    workload.breaches().size(),
                    workload.looks());
        }

        double badShare() {
            return bad / (double) sent;
        }

        @Override
        public String toString() {
            return "%d s; %d of %d requests failed or took over 3 s; workload below its budget in %d of %d samples"
                    .formatted(seconds, bad, sent, breaches, looks);
        }
    }
}
