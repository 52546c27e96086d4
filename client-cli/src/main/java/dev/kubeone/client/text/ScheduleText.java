package dev.kubeone.client.text;

import dev.kubeone.client.run.BackupScheduleView;
import dev.kubeone.client.run.ScheduleView;
import dev.kubeone.client.terminal.Colors;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes schedules. */
public record ScheduleText(Colors ink, long nowMs) {
    public List<String> lines(ScheduleView view) {
        var lines = new ArrayList<String>();
        lines.add(ink.strong(view.cluster() + ": " + view.rhythm())
                + (view.paused() ? ", " + ink.attention("paused") : ""));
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
            lines.add(ink.attention("Needs attention: ") + view.attention());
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
                : UtcTime.text(view.nextAtMs()) + " (in " + Durations.text(view.nextAtMs() - nowMs) + ")";
    }

    public static List<String> table(List<ScheduleView> views) {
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

    public List<String> lines(BackupScheduleView view) {
        var lines = new ArrayList<>(List.of(
                view.cluster() + ": backup " + view.rhythm() + (view.verify() ? ", verified" : ", not verified")
                        + (view.paused() ? ", " + ink.attention("paused") : ""),
                "  keeps the newest " + view.keep()
                        + (view.keepForSeconds() == 0
                                ? ""
                                : ", and all younger than " + Durations.whole(view.keepForSeconds() * 1000)),
                "  last " + UtcTime.text(view.lastAtMs()) + ", next " + UtcTime.text(view.nextAtMs())));
        if (!view.lastOutcome().isEmpty()) {
            lines.add("  last outcome: " + view.lastOutcome().toLowerCase(Locale.ROOT)
                    + (view.lastMessage().isEmpty() ? "" : ": " + view.lastMessage()));
        }
        return lines;
    }
}
