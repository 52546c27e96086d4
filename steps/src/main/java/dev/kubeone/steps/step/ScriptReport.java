package dev.kubeone.steps.step;

import dev.kubeone.hosts.CommandResult;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.plan.PlannedStep;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the status lines of a script. See {@code changed} and {@code fail} in prelude.sh. */
public final class ScriptReport {
    private static final String CHANGED = "kubeone: changed ";
    private static final Pattern FAILED = Pattern.compile("kubeone: failed (?:\\[([a-z-]+)] )?(.*)");
    private static final String NEXT = "kubeone: next ";

    /** Separates the cause from the next action in the one-line format of older jobs, which may still be running. */
    private static final String OLDER = " → ";

    /** Reports of waits, and generic final lines from package managers. The cause precedes them. */
    private static final Pattern WITHOUT_CAUSE =
            Pattern.compile("Errors were encountered while processing:|E: Sub-process .* returned an error code .*"
                    + "|kubeone: (still|finished) waiting for .*");

    private static final int SHOWN = 3;
    private static final int TAIL = 5;

    private final Set<String> changes = new LinkedHashSet<>();
    private FailureKind kind = FailureKind.COMMAND_FAILED;
    private String why = "";
    private String next = "";

    /** @param line null for a heartbeat only */
    void line(@Nullable String line) {
        if (line == null) {
            return;
        }
        var failed = FAILED.matcher(line);
        if (line.startsWith(CHANGED)) {
            changes.add(line.substring(CHANGED.length()));
        } else if (line.startsWith(NEXT)) {
            next = line.substring(NEXT.length());
        } else if (failed.matches()) {
            failed(failed.group(1), failed.group(2));
        }
    }

    private void failed(String word, String sentence) {
        kind = "decision".equals(word) ? FailureKind.WAITING_FOR_DECISION : FailureKind.COMMAND_FAILED;
        why = sentence;
        next = "";
    }

    boolean changed() {
        return !changes.isEmpty();
    }

    String summary() {
        if (changes.isEmpty()) {
            return "up to date";
        }
        var list = List.copyOf(changes);
        var shown = String.join(", ", list.subList(0, Math.min(SHOWN, list.size())));
        return list.size() <= SHOWN ? shown : shown + " and " + (list.size() - SHOWN) + " more";
    }

    /**
     * Returns the failure of a short command.
     *
     * @param what the action that failed
     */
    public static Failure failure(String what, String host, CommandResult result) {
        var report = new ScriptReport();
        var lines = result.stderr().lines().toList();
        lines.forEach(report::line);
        return report.failure(what, host, result.exitCode(), lines, "fix the cause on the host, then retry")
                .failure();
    }

    /**
     * @param tail the last lines of output, used if the script reported no cause
     * @param log the location of the full output
     */
    OperatorException failure(PlannedStep step, int exitCode, List<String> tail, String log) {
        return failure(step.title(), step.host(), exitCode, tail, "read " + log + ", fix the cause, then retry");
    }

    private OperatorException failure(String what, String host, int exitCode, List<String> tail, String retry) {
        if (!why.isEmpty()) {
            var parts = next.isEmpty() ? why.split(OLDER, 2) : new String[] {why, next};
            return kind.error(what, host, parts[0], parts.length == 2 ? parts[1] : retry);
        }
        var causes = tail.stream()
                .filter(line -> !WITHOUT_CAUSE.matcher(line).matches())
                .toList();
        var last = String.join(" | ", causes.subList(Math.max(0, causes.size() - TAIL), causes.size()));
        return FailureKind.COMMAND_FAILED.error(
                what, host, "the script exited with code " + exitCode + (last.isEmpty() ? "" : ": " + last), retry);
    }
}
