package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.schedules.ScheduleStore;
import dev.kubeone.workflows.schedules.StoredSchedule;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.client.schedules.ScheduleClient;
import io.temporal.client.schedules.ScheduleClientOptions;
import io.temporal.client.schedules.ScheduleException;
import io.temporal.client.schedules.ScheduleHandle;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests about one kind of schedule, and explains the server's refusals.
 *
 * @param noun "schedule" or "backup schedule", which is also the command
 * @param every an example for {@code --every}
 * @param instead what to do on a server without schedules
 */
record ScheduleCalls(Server server, ScheduleStore store, String noun, String every, String instead) {
    ScheduleClient client() {
        var client = server.client();
        return ScheduleClient.newInstance(
                client.getWorkflowServiceStubs(),
                ScheduleClientOptions.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setDataConverter(client.getOptions().getDataConverter())
                        .build());
    }

    StoredSchedule read(String cluster) {
        return ofThisQueue(store.read(cluster));
    }

    Optional<StoredSchedule> find(String cluster) {
        return store.find(cluster).map(this::ofThisQueue);
    }

    void with(String cluster, Consumer<ScheduleHandle> action) {
        of(cluster, () -> {
            var schedule = read(cluster);
            action.accept(client().getHandle(store.id(cluster)));
            return schedule;
        });
    }

    private StoredSchedule ofThisQueue(StoredSchedule schedule) {
        server.requireSameHosts(noun, schedule.cluster(), schedule.taskQueue());
        return schedule;
    }

    <T> T of(String cluster, Supplier<T> request) {
        try {
            return request.get();
        } catch (ScheduleException | StatusRuntimeException failed) {
            var status = Status.fromThrowable(failed);
            throw switch (status.getCode()) {
                case NOT_FOUND ->
                    refused(
                            cluster,
                            "the cluster has no " + noun,
                            "create one: kubeone-client " + noun + " create -m FILE --every " + every,
                            failed);
                case ALREADY_EXISTS ->
                    refused(
                            cluster,
                            "the cluster already has a " + noun,
                            "update it: kubeone-client " + noun + (noun.equals("schedule") ? " update" : " create")
                                    + " -m FILE",
                            failed);
                case UNIMPLEMENTED ->
                    refused(
                            cluster,
                            "the Temporal server at " + server.address() + " does not support schedules",
                            "use a server that does, or " + instead,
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

    OperatorException refused(String cluster, String why, String next, @Nullable Exception cause) {
        return FailureKind.USAGE.error("manage the " + noun, cluster, why, next, cause);
    }
}
