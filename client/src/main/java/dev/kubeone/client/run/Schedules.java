package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.schedules.ScheduleStore;
import dev.kubeone.workflows.schedules.StoredSchedule;
import io.temporal.client.schedules.ScheduleHandle;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Manages schedules. Each cluster has at most one, with an ID derived from the cluster name. */
public final class Schedules {
    private final Server server;
    private final ScheduleCalls calls;
    private final ScheduleStore store;
    private final ScheduleViews views;

    public Schedules(Server server) {
        this.server = server;
        this.store = new ScheduleStore(server.client());
        this.calls = new ScheduleCalls(
                server, store, "schedule", "10m", "keep `kubeone-client reconcile -y --every 30m -m FILE` running");
        this.views = new ScheduleViews(server);
    }

    /** @throws OperatorException of kind USAGE if the cluster already has a schedule or the server rejects it */
    public ScheduleView create(RunRequest run, ScheduleTimes times, Instant now) {
        var cluster = run.manifest().name();
        var converter = server.client().getOptions().getDataConverter();
        var schedule = signed(times.appliedTo(
                StoredSchedule.of(run, server.at(run.manifest().site()).taskQueue(), now, converter)));
        return calls.of(cluster, () -> views.of(store.create(schedule)));
    }

    /**
     * Replaces the manifest of a cluster's schedule and signs the schedule with this user's key.
     *
     * @param change returns the new options for the stored ones
     */
    public ScheduleView update(RunRequest run, UnaryOperator<RunOptions> change, ScheduleTimes times, Instant now) {
        var cluster = run.manifest().name();
        return calls.of(
                cluster,
                () -> views.of(store.change(calls.read(cluster), current -> {
                    var wanted = run.with(change.apply(options(current).whileReplacingHosts(false)));
                    return signed(times.appliedTo(current).withRun(wanted, now));
                })));
    }

    private static RunOptions options(StoredSchedule schedule) {
        return schedule.request()
                .map(ScheduledRequest::run)
                .map(RunRequest::options)
                .orElse(RunOptions.NONE);
    }

    /**
     * Returns the schedules that are unsigned or whose signature a worker has rejected.
     *
     * @param cluster "" for all clusters
     */
    public List<StoredSchedule> needingSignature(String cluster) {
        return calls.of(
                cluster,
                () -> (cluster.isEmpty() ? all() : calls.find(cluster).stream())
                        .filter(schedule -> schedule.request().isPresent())
                        .filter(views::needsSignature)
                        .toList());
    }

    /**
     * Signs a schedule without changing its request.
     *
     * @param shown the schedule that the user reviewed
     * @throws OperatorException of kind USAGE if the request has changed since then
     */
    public ScheduleView sign(StoredSchedule shown) {
        var cluster = shown.cluster();
        return calls.of(
                cluster,
                () -> views.of(store.change(calls.read(cluster), current -> {
                    if (!current.input().equals(shown.input())) {
                        throw FailureKind.USAGE.error(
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

    /** Returns the schedules for this client's kind of hosts, sorted by cluster. */
    public List<ScheduleView> list() {
        return calls.of("", () -> all().map(views::of).toList());
    }

    /** Reads each schedule, because the server's list may still contain deleted ones. */
    private Stream<StoredSchedule> all() {
        return calls.client()
                .listSchedules()
                .map(one -> Names.clusterOfSchedule(one.getScheduleId()))
                .filter(cluster -> !cluster.isEmpty())
                .sorted()
                .flatMap(cluster -> store.find(cluster).stream())
                .filter(schedule -> server.sameHosts(schedule.taskQueue()));
    }

    /** Returns the schedule of a cluster with the outcome of its last firing. */
    public ScheduleView describe(String cluster) {
        return calls.of(cluster, () -> views.of(calls.read(cluster)));
    }

    /** The schedule that this client's runs of the cluster update, if there is one. */
    public Optional<ScheduleView> find(String cluster) {
        return calls.of(cluster, () -> store.find(cluster, server.taskQueue()).map(views::of));
    }

    /** Applies an action to the schedule of a cluster. */
    public void with(String cluster, Consumer<ScheduleHandle> action) {
        calls.with(cluster, action);
    }
}
