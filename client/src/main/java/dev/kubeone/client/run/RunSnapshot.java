package dev.kubeone.client.run;

import dev.kubeone.model.run.RunStatus;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of polling a run: its status, or the reason why the status is unavailable.
 *
 * @param answer the status, or null if unavailable
 * @param silence why the status is unavailable, or ""
 * @param server the server's description, or null if it was not needed because a worker responded
 */
public record RunSnapshot(
        @Nullable RunStatus answer,
        String silence,
        @Nullable RunDescription server) {

    static RunSnapshot answered(RunStatus status) {
        return new RunSnapshot(status, "", null);
    }

    static RunSnapshot silent(String why, @Nullable RunDescription server) {
        return new RunSnapshot(null, why, server);
    }

    public Optional<RunStatus> status() {
        return Optional.ofNullable(answer);
    }

    public Optional<RunDescription> description() {
        return Optional.ofNullable(server);
    }

    /** Returns whether the run closed without a final status because it was terminated, timed out or crashed. */
    public boolean endedWithoutStatus() {
        return answer == null && server != null && !server.state().open();
    }
}
