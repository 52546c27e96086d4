package dev.kubeone.manifests.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Seeds;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Verifies that each reader handles any input within its resource limits and without throwing. Runs the seed inputs,
 * the regression corpus, and then a few generated inputs, or many in the nightly tier.
 * Set {@code -Dfuzz.inputs=1000000} for another number of inputs, and {@code -Dfuzz.seed} for different ones.
 */
class FuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", Seeds.MANY ? 20_000 : 300);

    @ParameterizedTest
    @EnumSource
    void handlesAnyInputWithinBounds(Target target) {
        // Warm up so that class loading, which instrumentation slows down, does not count against the limits.
        Inputs.seeds(target).forEach(target::answers);
        for (Path kept : Inputs.kept(target)) {
            reads(target, Inputs.content(kept), "kept as " + kept);
        }
        long seed = Long.getLong("fuzz.seed", 7L);
        Mutator mutator = new Mutator(Inputs.seeds(target), new Random(seed));
        int tried = 0;
        int good = 0;
        while (tried < INPUTS) {
            good += reads(target, mutator.next(), "input " + tried + " of seed " + seed) ? 1 : 0;
            tried++;
        }
        System.out.printf("%s: %d inputs were read, %d of them good%n", target.title(), tried, good);
        assertThat(good).as("good inputs, so that all of the reader is met").isBetween(1, tried - 1);
    }

    private static boolean reads(Target target, byte[] input, String what) {
        try {
            return target.reads(input);
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            throw new AssertionError(what + " is now in " + Inputs.keep(target, input), e);
        }
    }
}
