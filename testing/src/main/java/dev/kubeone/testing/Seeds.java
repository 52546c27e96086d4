package dev.kubeone.testing;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Checks a property against many generated inputs and reports the seed of a failing input. */
public final class Seeds {
    /** The nightly tier sets {@code -Dkubeone.cases=many}. */
    public static final boolean MANY = "many".equals(System.getProperty("kubeone.cases"));

    private Seeds() {}

    /** Returns the seeds to try: that many in the nightly tier, and otherwise a tenth. */
    public static IntStream upTo(int many) {
        return IntStream.range(0, MANY ? many : many / 10);
    }

    /** An invariant that every input must satisfy. */
    @FunctionalInterface
    public interface Property {
        void check(String input) throws Exception;
    }

    /** Checks the inputs generated from the seeds {@link #upTo} that number. */
    public static void check(int inputs, Function<Random, String> generator, Property property) {
        assertAll(upTo(inputs).mapToObj(seed -> () -> {
            String input = generator.apply(new Random(seed));
            try {
                property.check(input);
            } catch (AssertionError failed) {
                throw new AssertionError("seed " + seed + "\n" + input, failed);
            }
        }));
    }
}
