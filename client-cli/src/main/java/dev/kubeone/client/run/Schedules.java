package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.schedules.ScheduleStore;
import dev.kubeone.workflows.schedules.StoredSchedule;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.client.schedules.ScheduleClient;
import io.temporal.client.schedules.ScheduleClientOptions;
import io.temporal.client.schedules.ScheduleException;
import io.temporal.client.schedules.ScheduleHandle;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The schedules of clusters: one each, under an id made of the cluster's name. */
public final class Schedules {
    private final Server server;
    private final ScheduleStore store;
    private final ScheduleViews views;

    public Schedules(Server server) {
        this.server = server;
        this.store = new ScheduleStore(server.client());
        this.views = new ScheduleViews(server);
    }

    /** @throws OperatorException of kind USAGE if the cluster has a schedule already, or the server refuses it */
    public ScheduleView create(RunRequest run, ScheduleTimes times, Instant now) {
        var cluster = run.manifest().name();
        var converter = server.client().getOptions().getDataConverter();
        var schedule = signed(times.appliedTo(StoredSchedule.of(run, server.taskQueue(), now, converter)));
        return of(cluster, () -> views.of(store.create(schedule)));
    }

    /**
     * Replaces the manifest of a cluster's schedule, and signs the schedule with this user's key.
     *
     * @param keepOptions whether the schedule keeps what it fixes, instead of taking that from the request
     */
    public ScheduleView update(RunRequest run, boolean keepOptions, ScheduleTimes times, Instant now) {
        var cluster = run.manifest().name();
        return of(
                cluster,
                () -> views.of(store.change(ofThisQueue(store.read(cluster)), current -> {
                    var wanted = keepOptions ? run.with(options(current)) : run;
                    return signed(times.appliedTo(current).withRun(wanted, now));
                })));
    }

    private static RunOptions options(StoredSchedule schedule) {
        return schedule.request()
                .map(ScheduledRequest::run)
                .map(RunRequest::options)
                .orElse(RunOptions.NONE);
    }

    private StoredSchedule ofThisQueue(StoredSchedule schedule) {
        if (!schedule.taskQueue().equals(server.taskQueue())) {
            throw new OperatorException(
                    FailureKind.USAGE,
                    "update the schedule",
                    schedule.cluster(),
                    "it belongs to task queue " + schedule.taskQueue() + ", and this client uses " + server.taskQueue(),
                    "set KUBEONE_HOSTS as it was when the schedule was created");
        }
        return schedule;
    }

    /** Those that are unsigned, or whose signature a worker has rejected. */
    public List<StoredSchedule> needingSignature() {
        return of(
                "",
                () -> all().filter(schedule -> schedule.request().isPresent())
                        .filter(views::needsSignature)
                        .toList());
    }

    /**
     * Signs a schedule as it is.
     *
     * @param shown the schedule as the user has seen it
     * @throws OperatorException of kind USAGE if its request has changed since
     */
    public ScheduleView sign(StoredSchedule shown) {
        var cluster = shown.cluster();
        return of(
                cluster,
                () -> views.of(store.change(store.read(cluster), current -> {
                    if (!current.input().equals(shown.input())) {
                        throw new OperatorException(
                                FailureKind.USAGE,
                                "sign the schedule",
                                cluster,
                                "it has changed since it was shown",
                                "kubeone-client sign " + cluster);
                    }
                    return signed(store.outdated(current)
                            .map(current::withOutdatedMark)
                            .orElse(current));
                })));
    }

    private StoredSchedule signed(StoredSchedule schedule) {
        return server.signing()
                .map(signing -> signing.schedule(
                        Names.schedule(schedule.cluster()), schedule.request().orElseThrow(), schedule.input()))
                .map(schedule::withHeader)
                .orElse(schedule);
    }

    /** All of them, by cluster. */
    public List<ScheduleView> list() {
        return of("", () -> all().map(views::of).toList());
    }

    /** The server's list lags behind deletions. */
    private Stream<StoredSchedule> all() {
        return client().listSchedules()
                .map(one -> Names.clusterOfSchedule(one.getScheduleId()))
                .filter(cluster -> !cluster.isEmpty())
                .sorted()
                .flatMap(cluster -> store.find(cluster).stream());
    }

    /** One of them, with what it did last. */
    public ScheduleView describe(String cluster) {
        return of(cluster, () -> views.of(store.read(cluster)));
    }

    /** The schedule that this client's runs of the cluster update, if there is one. */
    public Optional<ScheduleView> find(String cluster) {
        return of(cluster, () -> store.find(cluster, server.taskQueue()).map(views::of));
    }

    /** Does something with a cluster's schedule. */
    public void with(String cluster, Consumer<ScheduleHandle> action) {
        of(cluster, () -> {
            action.accept(client().getHandle(Names.schedule(cluster)));
            return cluster;
        });
    }

    private <T> T of(String cluster, Supplier<T> request) {
        try {
            return request.get();
        } catch (ScheduleException | StatusRuntimeException failed) {
            throw translated(cluster, failed);
        }
    }

    private ScheduleClient client() {
        var client = server.client();
        return ScheduleClient.newInstance(
                client.getWorkflowServiceStubs(),
                ScheduleClientOptions.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setDataConverter(client.getOptions().getDataConverter())
                        .build());
    }

    private OperatorException translated(String cluster, RuntimeException failed) {
        var status = Status.fromThrowable(failed);
        return switch (status.getCode()) {
            case NOT_FOUND ->
                explained(
                        cluster, "it has none", "make one: kubeone-client schedule create -m FILE --every 10m", failed);
            case ALREADY_EXISTS ->
                explained(cluster, "there is one already", "change it: kubeone-client schedule update -m FILE", failed);
            case UNIMPLEMENTED ->
                explained(
                        cluster,
                        "the Temporal server at " + server.address() + " has no schedules",
                        "use a server that has, or keep `kubeone-client reconcile -y --every 30m -m FILE` running",
                        failed);
            default ->
                explained(
                        cluster,
                        "the server refuses: " + status.getDescription(),
                        "fix what it names, then retry",
                        failed);
        };
    }

    private static OperatorException explained(String cluster, String why, String next, RuntimeException cause) {
        return new OperatorException(new Failure(FailureKind.USAGE, "see to the schedule", cluster, why, next), cause);
    }
}
