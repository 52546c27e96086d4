package dev.kubeone.steps.workloads;

import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts consecutive successful checks, with an interval between them. */
final class ConsecutivePasses {
    private final int wanted;
    private final Duration rest;
    private final StepTime time;
    private boolean looked;
    private long lookedAt;
    private int passed;
    private @Nullable Instant failingSince;
    private String last = "";

    ConsecutivePasses(int wanted, Duration rest, StepTime time) {
        this.wanted = wanted;
        this.rest = rest;
        this.time = time;
    }

    /**
     * Runs the check if the interval has elapsed. Returns the failure and its start time, or empty after enough
     * consecutive successes.
     */
    Optional<String> check(Supplier<Optional<String>> obstacle) {
        if (looked && time.nanos() - lookedAt < rest.toNanos()) {
            return Optional.of(last);
        }
        looked = true;
        lookedAt = time.nanos();
        obstacle.get().ifPresentOrElse(this::failed, this::passed);
        return passed >= wanted ? Optional.empty() : Optional.of(last);
    }

    private void failed(String why) {
        passed = 0;
        if (failingSince == null) {
            failingSince = time.now().truncatedTo(ChronoUnit.SECONDS);
        }
        last = why + ", since " + failingSince;
    }

    private void passed() {
        passed++;
        failingSince = null;
        last = "passed " + passed + " of " + wanted + " checks in a row";
    }
}
