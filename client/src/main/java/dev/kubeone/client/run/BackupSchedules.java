package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.model.run.RunState;
import dev.kubeone.workflows.schedules.BackupScheduleStore;
import dev.kubeone.workflows.schedules.StoredSchedule;
import io.temporal.client.schedules.ScheduleHandle;
import java.util.function.Consumer;

/** Manages the backup schedules on the Temporal server. */
public final class BackupSchedules {

    private final Server server;
    private final ScheduleCalls calls;
    private final BackupScheduleStore schedules;

    public BackupSchedules(Server server) {
        this.server = server;
        this.schedules = new BackupScheduleStore(server.client());
        this.calls = new ScheduleCalls(
                server,
                schedules.store(),
                "backup schedule",
                "6h",
                "run kubeone-client backup create from an external timer");
    }

    /** Creates the cluster's schedule, or replaces its settings. */
    public BackupScheduleView set(ScheduledBackup request, ScheduleTimes times) {
        var cluster = request.manifest().name();
        var unsigned = times.appliedTo(
                schedules.of(request, server.at(request.manifest().site()).taskQueue()));
        var wanted = server.signing()
                .map(signing -> unsigned.withHeader(signing.backupSchedule(cluster, unsigned.input())))
                .orElse(unsigned);
        var store = schedules.store();
        return calls.of(
                cluster,
                () -> view(calls.find(cluster)
                        .map(found -> store.change(
                                found,
                                current -> current.with(
                                        schedule -> schedule.clear().mergeFrom(wanted.schedule()))))
                        .orElseGet(() -> store.create(wanted))));
    }

    public BackupScheduleView describe(String cluster) {
        return calls.of(cluster, () -> view(calls.read(cluster)));
    }

    /** Applies an action to the cluster's schedule. */
    public void with(String cluster, Consumer<ScheduleHandle> action) {
        calls.with(cluster, action);
    }

    private BackupScheduleView view(StoredSchedule schedule) {
        var request = schedules
                .request(schedule)
                .orElseThrow(() -> calls.refused(
                        schedule.cluster(),
                        "another tool has changed it to start something else",
                        "replace it: kubeone-client backup schedule create",
                        null));
        var firing = new ScheduleViews(server).lastFiring(schedule);
        return new BackupScheduleView(
                schedule.cluster(),
                schedule.rhythm(),
                schedule.schedule().getState().getPaused(),
                request.keep(),
                request.keepForSeconds(),
                request.verify(),
                ScheduleViews.lastAtMs(schedule),
                firing.map(BackupSchedules::outcome).orElse(""),
                firing.map(Firing::message).orElse(""),
                ScheduleViews.nextAtMs(schedule));
    }

    /** {@link Firing} reports a firing that completes without starting a run as skipped. A backup starts no run. */
    private static String outcome(Firing firing) {
        return firing.outcome().equals("SKIPPED") ? RunState.DONE.name() : firing.outcome();
    }
}
