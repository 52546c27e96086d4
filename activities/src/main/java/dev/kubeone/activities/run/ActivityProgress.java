package dev.kubeone.activities.run;

import dev.kubeone.model.messages.StepHeartbeat;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps what a step said last and what it waits for, for its heartbeats, and writes everything to the run's log. */
final class ActivityProgress implements Progress {
    private static final int SHOWN = 600;

    /** How a script says, in its last line for a while, that it waits. */
    private static final Pattern SCRIPT_WAITS = Pattern.compile("kubeone: (waiting(?: for|,) (.*))");

    /** What kubeadm says before it waits for minutes; nobody waits for that. */
    private static final Pattern WARNING = Pattern.compile("\\s*\\[WARNING .*");

    private final RunLogs.Log log;
    private final StepTime time;
    private volatile String last = "";
    private volatile String waitsFor = "";

    ActivityProgress(RunLogs.Log log, StepTime time) {
        this.log = log;
        this.time = time;
    }

    @Override
    public void line(@Nullable String line) {
        if (line != null) {
            var said = log.line(line.length() > SHOWN ? line.substring(0, SHOWN) : line);
            if (!WARNING.matcher(said).matches()) {
                last = said;
            }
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
        try {
            Progress.super.await(what, limit, obstacle);
        } finally {
            waitsFor = around;
        }
    }

    /** Whether the step's script on the host only waits. */
    boolean scriptWaits() {
        return SCRIPT_WAITS.matcher(last).matches();
    }

    /** What a heartbeat says of the step. */
    StepHeartbeat sign(String step) {
        var script = SCRIPT_WAITS.matcher(last);
        return waitsFor.isEmpty() && script.matches()
                ? new StepHeartbeat(step, script.group(1), script.group(2))
                : new StepHeartbeat(step, last, waitsFor);
    }
}
