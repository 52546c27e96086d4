package dev.kubeone.lab;

import dev.kubeone.testing.Tier;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes a cluster through a sequence of operations and faults, and checks the same invariants after each. See docs/contributing/testing.md. */
@OnLabHosts.HighlyAvailable
@Isolated("it measures availability")
@Tag(Tier.RELEASE)
class LifecycleE2E {
    /** An empty member that founds a cluster, and a replaced host that stays. */
    private static final List<String> REGRESSIONS = List.of("1.34.3 lose-disk:1 replace:2");

    static Stream<LifecycleSequence> sequences() {
        var written = System.getenv("KUBEONE_SEQUENCE");
        if (written != null) {
            return Stream.of(LifecycleSequence.parse(written));
        }
        var seed = System.getenv("KUBEONE_SEED");
        return seed != null
                ? Stream.of(draw(Long.parseLong(seed), 8))
                : Stream.concat(
                        REGRESSIONS.stream().map(LifecycleSequence::parse),
                        Stream.of(draw(new Random().nextInt(1_000_000), 4)));
    }

    private static LifecycleSequence draw(long seed, int events) {
        var sequence = LifecycleSequence.draw(seed, Integer.getInteger("kubeone.events", events));
        System.out.println("seed " + seed + ": " + sequence);
        return sequence;
    }

    @ParameterizedTest
    @MethodSource("sequences")
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void theInvariantsHoldAfterEveryEvent(LifecycleSequence sequence) throws Exception {
        var started = 0;
        try (var lab = new LabCluster(3, 0, Map.of());
                var cluster = new Lifecycle(lab)) {
            cluster.install(sequence.version());
            for (var step : sequence.steps()) {
                started++;
                System.out.println(Instant.now() + " event " + started + ": " + step);
                cluster.perform(step);
                cluster.assertInvariants(step.toString());
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "to repeat it, run: KUBEONE_SEQUENCE='" + sequence.first(started) + "' .ci/run only LifecycleE2E\n"
                            + e.getMessage(),
                    e);
        }
    }
}
