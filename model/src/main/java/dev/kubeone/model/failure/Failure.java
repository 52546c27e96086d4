package dev.kubeone.model.failure;

/**
 * A user-facing description of a failure.
 *
 * @param kind determines the retry behavior and the exit code
 * @param what the operation that failed, as a verb phrase such as "install packages"
 * @param where the host or file, or "" for the whole cluster
 * @param why the cause, redacted
 * @param next the suggested fix
 */
public record Failure(FailureKind kind, String what, String where, String why, String next) {

    /** Formats the failure as one line, for the terminal or a workflow failure. */
    public String sentence() {
        var place = where.isEmpty() ? "" : where + ": ";
        var advice = next.isEmpty() ? "" : " → " + next;
        return place + what + ": " + why + advice;
    }
}
