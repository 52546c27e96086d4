package dev.kubeone.client.run;

import dev.kubeone.model.plan.Plan;
import java.time.Duration;
import java.util.Optional;

/** Provides the status of a run to a watcher. */
public interface RunSource {

    /** Polls once. Returns within a few seconds and does not throw if the worker or the server is unavailable. */
    RunSnapshot snapshot();

    /** Waits for the given duration, or until the run finishes or the thread is interrupted. */
    void rest(Duration longest);

    /** Whether {@link #rest} has noticed that the run is closed. Sends no request. */
    boolean closed();

    /** Returns the current plan, or empty if there is none yet or no worker responds. */
    Optional<Plan> plan();
}
