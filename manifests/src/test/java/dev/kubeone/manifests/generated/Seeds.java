package dev.kubeone.manifests.generated;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Checks a property against many generated inputs and reports the seed of a failing input. */
public final class Seeds {
    private Seeds() {}

    /** An invariant that every input must satisfy. */
    @FunctionalInterface
    public interface Property {
        void check(String input) throws Exception;
    }

    /** Checks the inputs generated from consecutive seeds, starting at 0. */
    public static void check(int inputs, Function<Random, String> generator, Property property) {
        assertAll(IntStream.range(0, inputs).mapToObj(seed -> () -> {
            String input = generator.apply(new Random(seed));
            try {
                property.check(input);
            } catch (AssertionError failed) {
                throw new AssertionError("seed " + seed + "\n" + input, failed);
            }
        }));
    }
}
