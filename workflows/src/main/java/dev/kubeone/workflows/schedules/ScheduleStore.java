package dev.kubeone.workflows.schedules;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.workflows.contract.Names;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.workflowservice.v1.CreateScheduleRequest;
import io.temporal.api.workflowservice.v1.DescribeScheduleRequest;
import io.temporal.api.workflowservice.v1.UpdateScheduleRequest;
import io.temporal.client.WorkflowClient;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Reads and changes schedules on the Temporal server. Its failures are the server's {@link StatusRuntimeException}.
 *
 * @param ids returns the ID of a cluster's schedule
 */
public record ScheduleStore(WorkflowClient client, UnaryOperator<String> ids) {
    private static final int ATTEMPTS = 5;

    public ScheduleStore(WorkflowClient client) {
        this(client, Names::schedule);
    }

    public String id(String cluster) {
        return ids.apply(cluster);
    }

    /** @throws StatusRuntimeException with NOT_FOUND if the cluster has no schedule */
    public StoredSchedule read(String cluster) {
        var description = client.getWorkflowServiceStubs()
                .blockingStub()
                .describeSchedule(DescribeScheduleRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setScheduleId(ids.apply(cluster))
                        .build());
        return new StoredSchedule(cluster, description, client.getOptions().getDataConverter());
    }

    /** The cluster's schedule for the workers of a queue: a simulated cluster may have the name of a real one. */
    public Optional<StoredSchedule> find(String cluster, String taskQueue) {
        return find(cluster).filter(schedule -> Names.sameHosts(schedule.taskQueue(), taskQueue));
    }

    /** Empty if the cluster has no schedule, or the server does not support schedules. */
    public Optional<StoredSchedule> find(String cluster) {
        try {
            return Optional.of(read(cluster));
        } catch (StatusRuntimeException failed) {
            var code = failed.getStatus().getCode();
            if (code == Status.Code.NOT_FOUND || code == Status.Code.UNIMPLEMENTED) {
                return Optional.empty();
            }
            throw failed;
        }
    }

    /**
     * Creates a schedule, without search attributes if they are not registered.
     *
     * @throws StatusRuntimeException with ALREADY_EXISTS if the cluster has a schedule
     */
    public StoredSchedule create(StoredSchedule schedule) {
        try {
            send(schedule);
        } catch (StatusRuntimeException refused) {
            if (refused.getStatus().getCode() != Status.Code.INVALID_ARGUMENT) {
                throw refused;
            }
            send(schedule.withoutSearchAttributes());
        }
        return read(schedule.cluster());
    }

    private void send(StoredSchedule schedule) {
        client.getWorkflowServiceStubs()
                .blockingStub()
                .createSchedule(CreateScheduleRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setScheduleId(ids.apply(schedule.cluster()))
                        .setSchedule(schedule.schedule())
                        .setIdentity(client.getOptions().getIdentity())
                        .setRequestId(UUID.randomUUID().toString())
                        .build());
    }

    /** Why the schedule's manifest is outdated; empty if it is current. */
    public Optional<String> outdated(StoredSchedule schedule) {
        return schedule.outdatedMark()
                .or(() -> schedule.untracked() ? new UntrackedRuns(client).superseding(schedule) : Optional.empty());
    }

    /**
     * Applies a change to a schedule that was just read. The server silently drops an update that conflicts with a
     * concurrent one, so the result is read back and the change applied again if necessary.
     *
     * @return the schedule as the server has it afterwards
     */
    public StoredSchedule change(StoredSchedule schedule, UnaryOperator<StoredSchedule> change) {
        var current = schedule;
        for (var attempt = 0; attempt < ATTEMPTS; attempt++) {
            var wanted = change.apply(current);
            if (wanted.schedule().equals(current.schedule())) {
                return current;
            }
            write(wanted);
            current = read(schedule.cluster());
            if (current.sameAction(wanted)) {
                return current;
            }
        }
        throw FailureKind.RUNTIME.error(
                "update the schedule",
                schedule.cluster(),
                "the Temporal server dropped " + ATTEMPTS + " updates because of concurrent changes",
                "run the same command again");
    }

    private void write(StoredSchedule wanted) {
        client.getWorkflowServiceStubs()
                .blockingStub()
                .updateSchedule(UpdateScheduleRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setScheduleId(ids.apply(wanted.cluster()))
                        .setSchedule(wanted.schedule())
                        .setConflictToken(wanted.description().getConflictToken())
                        .setIdentity(client.getOptions().getIdentity())
                        .setRequestId(UUID.randomUUID().toString())
                        .build());
    }
}
