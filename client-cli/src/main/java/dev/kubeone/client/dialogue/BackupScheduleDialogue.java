package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.BackupScheduleView;
import dev.kubeone.client.run.BackupSchedules;
import dev.kubeone.client.run.ScheduleTimes;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.Durations;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.model.backup.ScheduledBackup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Manages a cluster's backup schedule. Each method returns the exit code. */
public final class BackupScheduleDialogue {

    private final Screen screen;
    private final BackupSchedules schedules;
    private final boolean local;

    public BackupScheduleDialogue(Screen screen, Server server) {
        this.screen = screen;
        this.schedules = new BackupSchedules(server);
        this.local = server.local();
    }

    public int create(ScheduledBackup request, ScheduleTimes times) {
        var view = schedules.set(request, times);
        if (local) {
            screen.around().err().println("warning: backups are taken only while the local server and worker run");
        }
        return show(view);
    }

    public int describe(String cluster) {
        return show(schedules.describe(cluster));
    }

    public int trigger(String cluster) {
        schedules.with(cluster, schedule -> schedule.trigger());
        screen.say("Schedule triggered. To see the result: kubeone-client backup schedule describe " + cluster);
        return 0;
    }

    public int delete(String cluster) {
        schedules.with(cluster, schedule -> schedule.delete());
        screen.say("Deleted the backup schedule of " + cluster + ". Its backups are kept.");
        return 0;
    }

    private int show(BackupScheduleView view) {
        var lines = new ArrayList<>(List.of(
                view.cluster() + ": backup " + view.rhythm() + (view.verify() ? ", verified" : ", not verified")
                        + (view.paused() ? ", " + screen.ink().attention("paused") : ""),
                "  keeps the newest " + view.keep()
                        + (view.keepForSeconds() == 0
                                ? ""
                                : ", and all younger than " + Durations.whole(view.keepForSeconds() * 1000)),
                "  last " + UtcTime.text(view.lastAtMs()) + ", next " + UtcTime.text(view.nextAtMs())));
        if (!view.lastOutcome().isEmpty()) {
            lines.add("  last outcome: " + view.lastOutcome().toLowerCase(Locale.ROOT)
                    + (view.lastMessage().isEmpty() ? "" : ": " + view.lastMessage()));
        }
        screen.answer(view, lines);
        return 0;
    }
}
