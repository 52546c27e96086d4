package dev.kubeone.simulation;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The last attempt of a job on a simulated host. Its result is determined at the start but is only visible once it
 * finishes.
 *
 * @param environment without secrets, as in a real ledger
 * @param attempt starts at 1
 * @param durationMs in simulated time
 * @param exitCode the script's exit code, {@link #TIMED_OUT} or {@link #CUT}
 * @param lines the output, spread evenly over the duration
 */
record LedgerEntry(
        String id,
        String name,
        String scope,
        Map<String, String> environment,
        int attempt,
        long startedAtMs,
        long durationMs,
        int exitCode,
        List<String> lines) {
    static final int TIMED_OUT = 124;

    /** Interrupted by a reboot, without an exit code. */
    static final int CUT = -1;

    LedgerEntry {
        environment = Map.copyOf(environment);
        lines = List.copyOf(lines);
    }

    /** Returns a required variable. */
    String variable(String variable) {
        return Objects.requireNonNull(environment.get(variable), () -> name + " has no variable " + variable);
    }

    long endsAtMs() {
        return startedAtMs + durationMs;
    }

    boolean over(long nowMs) {
        return nowMs >= endsAtMs();
    }

    boolean succeeded(long nowMs) {
        return over(nowMs) && exitCode == 0;
    }

    @JsonIgnore
    boolean isCut() {
        return exitCode == CUT;
    }

    LedgerEntry cutAt(long momentMs) {
        return new LedgerEntry(id, name, scope, environment, attempt, startedAtMs, momentMs - startedAtMs, CUT, lines);
    }

    /** The time at which an output line appears. */
    long lineAtMs(int index) {
        return startedAtMs + durationMs * (index + 1) / (lines.size() + 1);
    }

    String journalCode() {
        return isCut() ? "cut" : String.valueOf(exitCode);
    }
}
