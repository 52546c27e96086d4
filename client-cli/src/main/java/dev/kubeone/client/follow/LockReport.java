package dev.kubeone.client.follow;

import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.Words;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.Durations;
import dev.kubeone.client.text.StatusText;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports which run has locked a cluster, who started it and when, its current step, and how to watch it. */
final class LockReport {
    private LockReport() {}

    static int give(Screen screen, Server server, Runs runs, String cluster) {
        var run = runs.latest(cluster);
        var description = run.describe();
        var snapshot = new RunSnapshot(run.snapshot().answer(), "", description);
        var link = server.link(description.workflowId(), description.runId()).orElse("");
        if (screen.document()) {
            screen.about(run.command()).answer(RunDocument.of(cluster, snapshot, link), List.of());
        }
        screen.hints()
                .complete(lines(cluster, description, snapshot.answer(), link, screen.nowMs()))
                .forEach(screen.console().err()::println);
        return FailureKind.HELD_BY_ANOTHER_RUN.exitCode();
    }

    /** @param status null if no worker responds */
    static List<String> lines(
            String cluster, RunDescription holder, @Nullable RunStatus status, String link, long nowMs) {
        var lines = new ArrayList<String>();
        var who = holder.requestedBy().isEmpty() ? "an unknown user" : holder.requestedBy();
        lines.add("error: " + cluster + " is locked by another run: " + what(holder) + ", started by " + who + " at "
                + UtcTime.text(holder.startedAtMs()) + " (" + Durations.text(nowMs - holder.startedAtMs()) + " ago)");
        lines.add("  state:   " + (status == null ? "unknown (no worker is responding)" : at(status, nowMs)));
        lines.add("  watch:   kubeone-client watch " + cluster + (link.isEmpty() ? "" : "  or " + link));
        var cancelled = status != null && status.state() == RunState.CANCELLING;
        lines.add("  cancel:  kubeone-client cancel " + cluster + (cancelled ? " --now --reason WHY" : ""));
        lines.add("  run " + holder.runId() + "; no second run was started");
        return lines;
    }

    private static String what(RunDescription holder) {
        return holder.summary().isEmpty() ? holder.workflowId() : holder.summary();
    }

    private static String at(RunStatus status, long nowMs) {
        var waiting = StatusText.waiting(status, nowMs)
                .map(text -> ", waiting for " + text)
                .orElse("");
        return Words.of(status.state()) + ", " + status.percent() + "%" + waiting;
    }
}
