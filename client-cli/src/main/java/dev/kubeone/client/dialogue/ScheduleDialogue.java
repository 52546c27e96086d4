package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.ScheduleTimes;
import dev.kubeone.client.run.ScheduleView;
import dev.kubeone.client.run.Schedules;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.Durations;
import dev.kubeone.client.text.Table;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.OutdatedSchedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Creates, shows, updates, pauses and deletes schedules. */
public final class ScheduleDialogue {
    private final Screen screen;
    private final Schedules schedules;

    public ScheduleDialogue(Screen screen, Server server) {
        this.screen = screen;
        this.schedules = new Schedules(server);
    }

    public int create(RunRequest run, ScheduleTimes times) {
        return show(schedules.create(run, times, screen.console().clock().instant()));
    }

    /** @param options returns the new options for the stored ones */
    public int update(RunRequest run, UnaryOperator<RunOptions> options, ScheduleTimes times) {
        return show(
                schedules.update(run, options, times, screen.console().clock().instant()));
    }

    public int show(String cluster) {
        return show(schedules.describe(cluster));
    }

    private int show(ScheduleView view) {
        screen.answer(view, lines(view));
        return 0;
    }

    /** Reports how a finished run affected the schedule of its cluster. This does not change the exit code. */
    void afterRun(RunStatus run) {
        var cluster = run.cluster();
        try {
            schedules.find(cluster).ifPresent(view -> afterRun(view, run));
        } catch (OperatorException unknown) {
            warn("could not check the schedule of " + cluster + ": "
                    + unknown.failure().why());
        }
    }

    private void afterRun(ScheduleView view, RunStatus run) {
        var manifest = view.manifest();
        if (!manifest.outdated().isEmpty() && run.kind().removesCluster()) {
            screen.say("The schedule of " + view.cluster() + " changes nothing until the next install. To remove it: "
                    + "kubeone-client schedule delete " + view.cluster());
        } else if (!manifest.outdated().isEmpty()) {
            warn("the schedule of " + view.cluster() + " is outdated and changes nothing (" + manifest.outdated()
                    + ") → " + OutdatedSchedule.REMEDY);
        } else if (!view.attention().isEmpty()) {
            warn(view.cluster() + ": " + view.attention());
        } else if (manifest.setAtMs() >= run.startedAtMs()) {
            screen.say("The schedule of " + view.cluster() + " now uses this manifest.");
        }
    }

    private void warn(String text) {
        screen.console().err().println("warning: " + text);
    }

    public int list() {
        var views = schedules.list();
        screen.answer(views, views.isEmpty() ? List.of("No schedules found.") : table(views));
        return 0;
    }

    public int pause(String cluster, String note) {
        schedules.with(cluster, schedule -> schedule.pause(note));
        return show(cluster);
    }

    public int resume(String cluster, String note) {
        schedules.with(cluster, schedule -> schedule.unpause(note));
        return show(cluster);
    }

    public int trigger(String cluster) {
        schedules.with(cluster, schedule -> schedule.trigger());
        screen.say("Schedule triggered. To watch the run: kubeone-client watch " + cluster);
        return 0;
    }

    public int delete(String cluster) {
        schedules.with(cluster, schedule -> schedule.delete());
        screen.say("Deleted the schedule of " + cluster + ". If a scheduled run is in progress, it continues.");
        return 0;
    }

    private List<String> lines(ScheduleView view) {
        var lines = new ArrayList<String>();
        lines.add(screen.ink().strong(view.cluster() + ": " + view.rhythm())
                + (view.paused() ? ", " + screen.ink().attention("paused") : ""));
        if (!view.note().isEmpty()) {
            lines.add("  note: " + view.note());
        }
        lines.add("  fixes " + view.fix() + "; other drift is only reported");
        if (!view.patch().equals(ScheduleView.NO_PATCH)) {
            lines.add("  installs " + view.patch() + " updates within the manifest's maintenance windows");
        }
        var manifest = view.manifest();
        lines.add("  manifest from " + UtcTime.text(manifest.setAtMs()) + ", "
                + (manifest.signedBy().isEmpty() ? "unsigned" : "signed by " + manifest.signedBy())
                + (manifest.outdated().isEmpty() ? "" : ", outdated: " + manifest.outdated()));
        lines.add("  last " + UtcTime.text(view.lastAtMs()) + ", next "
                + (view.paused() ? "after the schedule is resumed" : next(view)));
        var firing = view.lastFiring();
        if (firing != null) {
            lines.add("  last outcome: " + outcome(view) + (firing.message().isEmpty() ? "" : ": " + firing.message()));
        }
        lines.add("  firings: " + view.runs() + " started, " + view.skipped() + " skipped (previous run still active), "
                + view.missed() + " missed");
        lines.add("  results: kubeone-client history " + view.cluster());
        if (!view.attention().isEmpty()) {
            lines.add(screen.ink().attention("Needs attention: ") + view.attention());
        }
        return lines;
    }

    private static String outcome(ScheduleView view) {
        var firing = view.lastFiring();
        return firing == null ? "-" : firing.outcome().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private String next(ScheduleView view) {
        return view.nextAtMs() == 0
                ? "-"
                : UtcTime.text(view.nextAtMs()) + " (in " + Durations.text(view.nextAtMs() - screen.nowMs()) + ")";
    }

    private static List<String> table(List<ScheduleView> views) {
        var table = new Table("CLUSTER", "WHEN", "STATE", "FIXES", "LAST", "OUTCOME", "NEXT");
        views.forEach(view -> table.row(
                view.cluster(),
                view.rhythm(),
                state(view),
                view.fix(),
                UtcTime.text(view.lastAtMs()),
                outcome(view),
                UtcTime.text(view.nextAtMs())));
        var lines = new ArrayList<>(table.lines());
        views.stream()
                .filter(view -> !view.attention().isEmpty())
                .forEach(view -> lines.add(view.cluster() + ": " + view.attention()));
        return lines;
    }

    private static String state(ScheduleView view) {
        if (view.paused()) {
            return "paused";
        }
        return view.attention().isEmpty() ? "active" : "needs attention";
    }
}
