package dev.kubeone.client.run;

import com.google.protobuf.Timestamp;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.run.RunState;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.schedules.BackupScheduleStore;
import dev.kubeone.workflows.schedules.StoredSchedule;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.schedule.v1.ScheduleActionResult;
import io.temporal.client.schedules.ScheduleClient;
import io.temporal.client.schedules.ScheduleClientOptions;
import io.temporal.client.schedules.ScheduleException;
import io.temporal.client.schedules.ScheduleHandle;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Manages the backup schedules on the Temporal server. */
public final class BackupSchedules {

    private final Server server;
    private final BackupScheduleStore schedules;

    public BackupSchedules(Server server) {
        this.server = server;
        this.schedules = new BackupScheduleStore(server.client());
    }

    /** Creates the cluster's schedule, or replaces its settings. */
    public BackupScheduleView set(ScheduledBackup request, ScheduleTimes times) {
        var cluster = request.manifest().name();
        var unsigned = times.appliedTo(schedules.of(request, server.taskQueue()));
        var wanted = server.signing()
                .map(signing -> unsigned.withHeader(signing.backupSchedule(cluster, unsigned.input())))
                .orElse(unsigned);
        var store = schedules.store();
        return of(
                cluster,
                () -> view(store.find(cluster)
                        .map(found -> store.change(
                                ofThisQueue(found),
                                current -> current.with(
                                        schedule -> schedule.clear().mergeFrom(wanted.schedule()))))
                        .orElseGet(() -> store.create(wanted))));
    }

    public BackupScheduleView describe(String cluster) {
        return of(cluster, () -> view(ofThisQueue(schedules.store().read(cluster))));
    }

    /** Applies an action to the cluster's schedule. */
    public void with(String cluster, Consumer<ScheduleHandle> action) {
        var client = ScheduleClient.newInstance(
                server.client().getWorkflowServiceStubs(),
                ScheduleClientOptions.newBuilder()
                        .setNamespace(server.client().getOptions().getNamespace())
                        .build());
        of(cluster, () -> {
            var schedule = ofThisQueue(schedules.store().read(cluster));
            action.accept(client.getHandle(Names.backupSchedule(cluster)));
            return schedule;
        });
    }

    private BackupScheduleView view(StoredSchedule schedule) {
        var request = schedules
                .request(schedule)
                .orElseThrow(() -> refused(
                        schedule.cluster(),
                        "another tool has changed it to start something else",
                        "replace it: kubeone-client backup schedule create",
                        null));
        var info = schedule.info();
        var last = info.getRecentActionsList().stream()
                .filter(ScheduleActionResult::hasStartWorkflowResult)
                .reduce((earlier, later) -> later);
        var firing = last.map(action -> Firing.read(server.client(), action.getStartWorkflowResult()));
        return new BackupScheduleView(
                schedule.cluster(),
                schedule.rhythm(),
                schedule.schedule().getState().getPaused(),
                request.keep(),
                request.keepForSeconds(),
                request.verify(),
                last.map(action -> millis(action.getActualTime())).orElse(0L),
                firing.map(BackupSchedules::outcome).orElse(""),
                firing.map(Firing::message).orElse(""),
                info.getFutureActionTimesCount() == 0 ? 0 : millis(info.getFutureActionTimes(0)));
    }

    /** {@link Firing} reports a firing that completes without starting a run as skipped. A backup starts no run. */
    private static String outcome(Firing firing) {
        return firing.outcome().equals("SKIPPED") ? RunState.DONE.name() : firing.outcome();
    }

    private StoredSchedule ofThisQueue(StoredSchedule schedule) {
        if (!schedule.taskQueue().equals(server.taskQueue())) {
            throw refused(
                    schedule.cluster(),
                    "it belongs to task queue " + schedule.taskQueue() + ", and this client uses " + server.taskQueue(),
                    "set KUBEONE_HOSTS to the value it had when the schedule was created",
                    null);
        }
        return schedule;
    }

    private <T> T of(String cluster, Supplier<T> request) {
        try {
            return request.get();
        } catch (ScheduleException | StatusRuntimeException failed) {
            var status = Status.fromThrowable(failed);
            throw switch (status.getCode()) {
                case NOT_FOUND ->
                    refused(
                            cluster,
                            "the cluster has none",
                            "create one: kubeone-client backup schedule create --every 6h",
                            failed);
                case UNIMPLEMENTED ->
                    refused(
                            cluster,
                            "the Temporal server at " + server.address() + " does not support schedules",
                            "use a server that does, or run kubeone-client backup create from an external timer",
                            failed);
                default ->
                    refused(
                            cluster,
                            "the server rejected the request: " + status.getDescription(),
                            "fix the reported problem and try again",
                            failed);
            };
        }
    }

    private static OperatorException refused(String cluster, String why, String next, @Nullable Exception cause) {
        return new OperatorException(
                new Failure(FailureKind.USAGE, "manage the backup schedule", cluster, why, next), cause);
    }

    private static long millis(Timestamp time) {
        return time.getSeconds() * 1000;
    }
}
