package dev.kubeone.steps.machines;

import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Rate-limits an expensive probe by returning the cached result between calls. */
public final class CachedProbe {
    private static final Duration REST = Duration.ofSeconds(2);

    private final StepTime time;
    private final Supplier<Optional<String>> obstacle;
    private long restsUntil = Long.MIN_VALUE;
    private Optional<String> last = Optional.empty();

    public CachedProbe(StepTime time, Supplier<Optional<String>> obstacle) {
        this.time = time;
        this.obstacle = obstacle;
    }

    public Optional<String> check() {
        if (last.isEmpty() || time.nanos() >= restsUntil) {
            last = obstacle.get();
            restsUntil = time.nanos() + REST.toNanos();
        }
        return last;
    }
}
