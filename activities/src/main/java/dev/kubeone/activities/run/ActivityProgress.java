package dev.kubeone.activities.run;

import dev.kubeone.model.messages.StepHeartbeat;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tracks a step's last output line and current wait for heartbeats, and writes all output to the run log. */
final class ActivityProgress implements Progress {
    private static final int SHOWN = 600;

    /** The line that a script prints before it starts waiting. */
    private static final Pattern SCRIPT_WAITS = Pattern.compile("kubeone: (waiting(?: for|,) (.*))");

    /**
     * kubeadm prints warnings before long waits. They are not shown as progress, because they are not the cause of the
     * wait.
     */
    private static final Pattern WARNING = Pattern.compile("\\s*\\[WARNING .*");

    /** Printed by {@code wait_until}. Unlike {@link #SCRIPT_WAITS}, it does not mean that the script may be abandoned. */
    private static final Pattern LONG_WAIT = Pattern.compile("kubeone: (still|finished) waiting for (.*)");

    private final RunLogs.Log log;
    private final StepTime time;
    private final StepDiagnosis diagnosis;
    private volatile String last = "";
    private volatile String waitsFor = "";
    private volatile String longWait = "";

    ActivityProgress(RunLogs.Log log, StepTime time) {
        this(log, time, new StepDiagnosis(List::of, false, false, time));
    }

    ActivityProgress(RunLogs.Log log, StepTime time, StepDiagnosis diagnosis) {
        this.diagnosis = diagnosis;
        this.log = log;
        this.time = time;
    }

    @Override
    public void line(@Nullable String line) {
        if (line == null) {
            if (!longWait.isEmpty()) {
                diagnosis.refreshInBackground();
            }
            return;
        }
        var redacted = log.line(line.length() > SHOWN ? line.substring(0, SHOWN) : line);
        var wait = LONG_WAIT.matcher(redacted);
        if (wait.matches()) {
            longWait = wait.group(1).equals("still") ? wait.group(2) : "";
        } else if (!WARNING.matcher(redacted).matches()) {
            longWait = "";
            last = redacted;
        }
    }

    @Override
    public String log() {
        return log.file() + " on the worker";
    }

    @Override
    public StepTime time() {
        return time;
    }

    @Override
    public void await(String what, Duration limit, Supplier<Optional<String>> obstacle) {
        var around = waitsFor;
        waitsFor = what;
        var began = time.now();
        try {
            Progress.super.await(what, limit, () -> {
                // The diagnosis takes time, so it precedes the probe that decides about the deadline.
                var faults = diagnosis.duringWait(began);
                var why = Progress.probe(obstacle);
                why.ifPresent(text -> diagnosis.requirePossible(what, text, faults));
                return why.map(text -> StepDiagnosis.appended(text, faults));
            });
        } finally {
            waitsFor = around;
        }
    }

    /** Returns whether the step's script is currently only waiting. */
    boolean scriptWaits() {
        return SCRIPT_WAITS.matcher(last).matches();
    }

    /** Returns the heartbeat details for the step. */
    StepHeartbeat sign(String step) {
        var script = SCRIPT_WAITS.matcher(last);
        var awaited = longWait;
        if (!awaited.isEmpty()) {
            var text = script.matches() ? script.group(1) : "waiting for " + awaited;
            return new StepHeartbeat(step, StepDiagnosis.appended(text, diagnosis.latest()), awaited);
        }
        return waitsFor.isEmpty() && script.matches()
                ? new StepHeartbeat(step, script.group(1), script.group(2))
                : new StepHeartbeat(step, last, waitsFor);
    }
}
