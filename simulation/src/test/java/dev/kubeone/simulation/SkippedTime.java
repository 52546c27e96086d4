package dev.kubeone.simulation;

import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** A virtual clock that advances instantly on each pause and never otherwise. */
final class SkippedTime implements StepTime {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public long nanos() {
        return Duration.ofMillis(now.toEpochMilli()).toNanos();
    }

    @Override
    public void pause(Duration length) {
        now = now.plus(length);
    }

    /** Returns the progress of a step that waits on this clock. */
    Progress progress(Consumer<String> lines) {
        return new Skipping(this, lines);
    }

    private record Skipping(StepTime time, Consumer<String> lines) implements Progress {
        @Override
        public void line(String line) {
            Optional.ofNullable(line).ifPresent(lines);
        }
    }
}
