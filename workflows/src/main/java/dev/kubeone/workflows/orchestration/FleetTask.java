package dev.kubeone.workflows.orchestration;

import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.Functions.Func;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One piece of a rollout's work at a time. Its continuation runs in the rollout's loop, so a cluster needs no thread. */
final class FleetTask {
    private @Nullable Promise<Runnable> outcome;
    private @Nullable CancellationScope scope;

    /** Replaces the current work. An activity whose worker is lost starts again. */
    <T> void start(Func<Promise<T>> work, Consumer<T> done, Consumer<RuntimeException> failed) {
        abandon();
        scope = Workflow.newCancellationScope(() -> outcome = work.apply().handle((result, failure) -> {
            if (failure == null) {
                return () -> done.accept(result);
            }
            return StepFailure.workerLost(failure) ? () -> start(work, done, failed) : () -> failed.accept(failure);
        }));
        scope.run();
    }

    boolean busy() {
        return outcome != null;
    }

    boolean ready() {
        return outcome != null && outcome.isCompleted();
    }

    /** Runs the continuation if the work has finished. */
    void advance() {
        var finished = outcome;
        if (finished != null && finished.isCompleted()) {
            outcome = null;
            finished.get().run();
        }
    }

    void abandon() {
        if (outcome != null && !outcome.isCompleted()) {
            Objects.requireNonNull(scope).cancel();
        }
        outcome = null;
    }
}
