package dev.kubeone.workflows.schedules;

import com.google.protobuf.Duration;
import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.secret.SudoPasswords;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.ScheduledBackupWorkflow;
import dev.kubeone.workflows.trust.ScheduleProofs;
import dev.kubeone.workflows.trust.WorkflowTypes;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.common.v1.WorkflowType;
import io.temporal.api.schedule.v1.ScheduleState;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.client.WorkflowClient;
import io.temporal.common.converter.DataConverter;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The backup schedules on the Temporal server. They are separate from the schedules that reconcile. */
public final class BackupScheduleStore {

    private static final String RESET = "paused by a reset of the cluster";

    private final ScheduleStore store;
    private final DataConverter converter;

    public BackupScheduleStore(WorkflowClient client) {
        this.store = new ScheduleStore(client, Names::backupSchedule);
        this.converter = client.getOptions().getDataConverter();
    }

    public ScheduleStore store() {
        return store;
    }

    /** Returns a new schedule, unsigned and without times. */
    public StoredSchedule of(ScheduledBackup request, String taskQueue) {
        var cluster = request.manifest().name();
        var empty = StoredSchedule.empty(cluster, Names.backupSchedule(cluster), taskQueue, converter);
        var timeout = WorkflowTypes.SCHEDULED_BACKUP.timeout().apply(request);
        return empty.withStart(start -> start.setWorkflowType(
                        WorkflowType.newBuilder().setName(ScheduledBackupWorkflow.class.getSimpleName()))
                .setWorkflowExecutionTimeout(Duration.newBuilder().setSeconds(timeout.toSeconds()))
                .setInput(encoded(empty, request)));
    }

    /** Returns empty if another tool has changed the schedule to start something else. */
    public Optional<ScheduledBackup> request(StoredSchedule schedule) {
        return schedule.decoded(ScheduledBackupWorkflow.class, ScheduledBackup.class);
    }

    /** Changes the manifest of the cluster's schedule, if it has one, on behalf of a run. */
    void follow(String cluster, String taskQueue, UnaryOperator<KubeOneCluster> change, ScheduleProofs proofs) {
        store.find(cluster, taskQueue)
                .ifPresent(found -> store.change(
                        found,
                        current -> request(current)
                                .map(request -> following(current, change.apply(request.manifest()), proofs))
                                .orElse(current)));
    }

    /** Pauses the cluster's schedule, because other clusters may reuse its hosts. */
    void pauseForReset(String cluster, String taskQueue) {
        change(
                cluster,
                taskQueue,
                state -> state.getPaused()
                        ? state
                        : state.toBuilder().setPaused(true).setNotes(RESET).build());
    }

    /** Resumes a schedule that a reset has paused, but not one that an operator has. */
    void resumeAfterReset(String cluster, String taskQueue) {
        change(
                cluster,
                taskQueue,
                state -> state.getNotes().equals(RESET)
                        ? state.toBuilder().setPaused(false).clearNotes().build()
                        : state);
    }

    private void change(String cluster, String taskQueue, UnaryOperator<ScheduleState> change) {
        store.find(cluster, taskQueue)
                .ifPresent(found -> store.change(
                        found,
                        current -> current.with(schedule -> schedule.setState(change.apply(schedule.getState())))));
    }

    private StoredSchedule following(StoredSchedule schedule, KubeOneCluster manifest, ScheduleProofs proofs) {
        var input = request(schedule)
                .filter(request -> !request.manifest().equals(manifest))
                .map(request -> encoded(schedule, request.with(manifest)));
        return input.map(next -> schedule.withHeader(proofs.countersignedBackup(
                                schedule.cluster(), schedule.header(), schedule.input(), next))
                        .withStart(start -> start.setTaskQueue(TaskQueue.newBuilder()
                                        .setName(Names.atSite(schedule.taskQueue(), manifest.site())))
                                .setInput(next)))
                .orElse(schedule);
    }

    private static Payloads encoded(StoredSchedule schedule, ScheduledBackup request) {
        return schedule.encoded(
                request.with(SudoPasswords.withoutPrompted(request.manifest())),
                "schedule backups",
                "the manifest is %d KB",
                "run kubeone-client backup create from an external timer instead");
    }
}
