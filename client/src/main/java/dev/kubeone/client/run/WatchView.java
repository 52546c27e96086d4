package dev.kubeone.client.run;

import dev.kubeone.model.run.RunStatus;
import java.util.function.Consumer;

/** Displays the progress of a run. */
public interface WatchView {

    /** Shows the current status. */
    void show(RunStatus status, long nowMs);

    /** Shows that a component, such as "a worker", has not responded since the given time. */
    void silent(String component, long sinceMs, long nowMs);

    /** Ends the display, so that other output can be printed below it. */
    void end();

    /** Returns a view that only passes on each status. */
    static WatchView of(Consumer<RunStatus> progress) {
        return new WatchView() {
            @Override
            public void show(RunStatus status, long nowMs) {
                progress.accept(status);
            }

            @Override
            public void silent(String component, long sinceMs, long nowMs) {}

            @Override
            public void end() {}
        };
    }
}
