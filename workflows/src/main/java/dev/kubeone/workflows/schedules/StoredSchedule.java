package dev.kubeone.workflows.schedules;

import com.google.protobuf.Duration;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.OutdatedSchedule;
import dev.kubeone.workflows.contract.RunAttributes;
import dev.kubeone.workflows.contract.RunSummary;
import dev.kubeone.workflows.contract.ScheduledReconcileWorkflow;
import dev.kubeone.workflows.payloads.LargePayloads;
import dev.kubeone.workflows.trust.ScheduleProofs;
import io.temporal.api.common.v1.Header;
import io.temporal.api.common.v1.Memo;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.common.v1.SearchAttributes;
import io.temporal.api.enums.v1.ScheduleOverlapPolicy;
import io.temporal.api.schedule.v1.Schedule;
import io.temporal.api.schedule.v1.ScheduleInfo;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflow.v1.NewWorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.DescribeScheduleResponse;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DataConverterException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An immutable cluster schedule in the server's representation, so that a change preserves all other fields. A
 * schedule's memo cannot be updated, so KubeOne's metadata is in the memo of its action.
 */
public record StoredSchedule(String cluster, DescribeScheduleResponse description, DataConverter converter) {
    /** Memo key: the schedule's times as a user wrote them. */
    private static final String RHYTHM = "rhythm";

    /** Memo key: when the manifest was set, in epoch milliseconds. Absent in schedules of earlier releases. */
    private static final String MANIFEST_AT = "manifestAtMs";

    /**
     * A new schedule, unsigned and without times.
     *
     * @throws OperatorException of kind USAGE if the request is too large for a schedule
     */
    public static StoredSchedule of(RunRequest run, String taskQueue, Instant now, DataConverter converter) {
        var cluster = run.manifest().name();
        var empty = empty(cluster, Names.schedule(cluster), taskQueue, converter);
        return empty.withStart(start -> start.setWorkflowTaskTimeout(
                                Duration.newBuilder().setSeconds(Names.WORKFLOW_TASK_TIMEOUT.toSeconds()))
                        .setSearchAttributes(empty.attributes(run)))
                .withRun(run, now);
    }

    /** A schedule whose firings do not overlap, and start nothing yet. */
    static StoredSchedule empty(String cluster, String id, String taskQueue, DataConverter converter) {
        return new StoredSchedule(cluster, DescribeScheduleResponse.getDefaultInstance(), converter)
                .with(schedule -> schedule.getPoliciesBuilder()
                        .setOverlapPolicy(ScheduleOverlapPolicy.SCHEDULE_OVERLAP_POLICY_SKIP))
                .withStart(start -> start.setWorkflowId(id)
                        .setTaskQueue(TaskQueue.newBuilder().setName(taskQueue)));
    }

    /**
     * @param size the format of the sentence that states the request's size in KB
     * @throws OperatorException of kind USAGE if the request is too large for a schedule
     */
    Payloads encoded(Object request, String what, String size, String instead) {
        var input = converter.toPayloads(request).orElseThrow();
        if (input.getSerializedSize() > LargePayloads.MOST_INLINE) {
            throw FailureKind.USAGE.error(
                    what,
                    cluster,
                    size.formatted(input.getSerializedSize() / 1_000) + ", and the limit of a schedule is "
                            + LargePayloads.MOST_INLINE / 1_000 + " KB",
                    instead);
        }
        return input;
    }

    public Schedule schedule() {
        return description.getSchedule();
    }

    public ScheduleInfo info() {
        return description.getInfo();
    }

    /** The queue of the workers that run its firings. */
    public String taskQueue() {
        return start().getTaskQueue().getName();
    }

    public Header header() {
        return start().getHeader();
    }

    /** The bytes that each firing is started with. */
    public Payloads input() {
        return start().getInput();
    }

    /** The input, decoded; empty if another tool has made this schedule start anything but its cluster's reconciliation. */
    public Optional<ScheduledRequest> request() {
        return decoded(ScheduledReconcileWorkflow.class, ScheduledRequest.class)
                .filter(request -> request.run() != null
                        && cluster.equals(request.run().manifest().name()));
    }

    /** Empty if another tool has changed the schedule to start something else. */
    <T> Optional<T> decoded(Class<?> workflow, Class<T> type) {
        if (!start().getWorkflowType().getName().equals(workflow.getSimpleName()) || input().getPayloadsCount() != 1) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(converter.fromPayload(input().getPayloads(0), type, type));
        } catch (DataConverterException notOurs) {
            return Optional.empty();
        }
    }

    /** Whether the schedule has this run's manifest and files. Sealed values differ each time they are sealed. */
    boolean hasManifestOf(RunRequest run) {
        return request()
                .map(ScheduledRequest::run)
                .filter(own ->
                        own.manifest().equals(run.manifest()) && own.files().equals(run.files()))
                .isPresent();
    }

    ScheduleProofs.Action action() {
        return new ScheduleProofs.Action(header(), input(), request().orElseThrow());
    }

    /** Why a run has marked the manifest as outdated, if one has. */
    public Optional<String> outdatedMark() {
        return read(start().getMemo(), OutdatedSchedule.MEMO, String.class);
    }

    /** Whether the schedule was written by a release that did not mark schedules, and not updated since. */
    boolean untracked() {
        return !start().getMemo().containsFields(MANIFEST_AT);
    }

    /** Returns when the schedule's manifest was last set. */
    public Instant manifestTime() {
        var created = info().getCreateTime();
        return read(start().getMemo(), MANIFEST_AT, Long.class)
                .map(Instant::ofEpochMilli)
                .orElseGet(() -> Instant.ofEpochSecond(created.getSeconds(), created.getNanos()));
    }

    /** "every 10m", or "" for a schedule that another tool created. */
    public String rhythm() {
        return read(start().getMemo(), RHYTHM, String.class)
                .or(() -> read(description.getMemo(), RHYTHM, String.class))
                .orElse("");
    }

    /**
     * Returns an unsigned copy with a new manifest and without the outdated mark.
     *
     * @throws OperatorException of kind USAGE if the request is too large for a schedule
     */
    public StoredSchedule withRun(RunRequest run, Instant now) {
        var request = new ScheduledRequest(run.withoutPromptedPassword(), RunSummary.line(RunKind.RECONCILE, run));
        return withStart(start -> {
            start.setInput(encoded(
                            request,
                            "schedule reconciliation",
                            "manifest, addons and files are %d KB when packed",
                            "run kubeone-client reconcile from an external timer instead; it accepts up to 32 MB"))
                    .clearHeader();
            start.getTaskQueueBuilder()
                    .setName(Names.atSite(taskQueue(), run.manifest().site()));
            start.getWorkflowTypeBuilder().setName(ScheduledReconcileWorkflow.class.getSimpleName());
            start.getMemoBuilder()
                    .removeFields(OutdatedSchedule.MEMO)
                    .putFields(MANIFEST_AT, payload(now.toEpochMilli()));
            start.getUserMetadataBuilder()
                    .setSummary(payload("Scheduled reconciliation of " + cluster))
                    .setDetails(payload(RunSummary.details(run)));
            if (start.getSearchAttributes().getIndexedFieldsCount() > 0) {
                start.setSearchAttributes(attributes(run));
            }
        });
    }

    public StoredSchedule withHeader(Header header) {
        return withStart(start -> start.setHeader(header));
    }

    public StoredSchedule withOutdatedMark(String reason) {
        return withStart(start -> start.getMemoBuilder().putFields(OutdatedSchedule.MEMO, payload(reason)));
    }

    public StoredSchedule withRhythm(String rhythm) {
        return withStart(start -> start.getMemoBuilder().putFields(RHYTHM, payload(rhythm)));
    }

    /** Returns a copy with changed times or policies. */
    public StoredSchedule with(Consumer<Schedule.Builder> change) {
        var changed = description.toBuilder();
        change.accept(changed.getScheduleBuilder());
        return new StoredSchedule(cluster, changed.build(), converter);
    }

    /** Whether both start their firings with the same input, header and memo. */
    boolean sameAction(StoredSchedule other) {
        return input().equals(other.input())
                && header().equals(other.header())
                && start().getMemo().equals(other.start().getMemo());
    }

    StoredSchedule withStart(Consumer<NewWorkflowExecutionInfo.Builder> change) {
        return with(schedule -> change.accept(schedule.getActionBuilder().getStartWorkflowBuilder()));
    }

    private NewWorkflowExecutionInfo start() {
        return schedule().getAction().getStartWorkflow();
    }

    /** Returns a copy for a server on which the search attributes are not registered. */
    StoredSchedule withoutSearchAttributes() {
        return withStart(NewWorkflowExecutionInfo.Builder::clearSearchAttributes);
    }

    private SearchAttributes attributes(RunRequest run) {
        var encoded = SearchAttributes.newBuilder();
        RunAttributes.atStart(RunKind.RECONCILE, run.manifest())
                .getUntypedValues()
                .forEach((key, value) -> encoded.putIndexedFields(key.getName(), payload(value)));
        return encoded.build();
    }

    private Payload payload(Object value) {
        return converter.toPayload(value).orElseThrow();
    }

    private <T> Optional<T> read(Memo memo, String key, Class<T> type) {
        return Optional.ofNullable(memo.getFieldsMap().get(key)).map(value -> converter.fromPayload(value, type, type));
    }
}
