package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.fleet.ClusterProgress;
import dev.kubeone.model.fleet.ClusterProgress.State;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.fleet.PlanSummary;
import dev.kubeone.model.fleet.SoakCheck;
import dev.kubeone.model.fleet.Survey;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.manifest.MaintenanceWindow;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.FleetActivities;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunSummary;
import io.temporal.activity.ActivityOptions;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.failure.TerminatedFailure;
import io.temporal.failure.TimeoutFailure;
import io.temporal.workflow.Async;
import io.temporal.workflow.ChildWorkflowOptions;
import io.temporal.workflow.ChildWorkflowStub;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A cluster's way through a rollout: its plan, its run, and the checks of its health afterwards. */
final class FleetMember {
    private static final Duration PLANNING = Duration.ofHours(1);

    private final FleetTask task = new FleetTask();
    private final FleetRequest rollout;
    private final FleetRequest.Cluster cluster;
    private final ClusterSoak soak;
    private final Set<String> approvedUpdates;
    private State state = State.PENDING;
    private String detail = "";
    private String runId = "";
    private Survey.@Nullable Hold hold;
    private @Nullable PlanSummary plan;
    private long opensAtMs;
    private boolean watching;

    /** @param approvedUpdates shared by all clusters: the unplanned updates that a run has installed after an approval */
    FleetMember(FleetRequest rollout, FleetRequest.Cluster cluster, Duration soak, Set<String> approvedUpdates) {
        this.approvedUpdates = approvedUpdates;
        this.rollout = rollout;
        this.cluster = cluster;
        this.soak = new ClusterSoak(cluster.manifest(), soak);
    }

    String name() {
        return cluster.manifest().name();
    }

    String site() {
        return cluster.manifest().site();
    }

    int hosts() {
        return cluster.manifest().hosts().size();
    }

    FleetTask task() {
        return task;
    }

    State state() {
        return state == State.RUNNING && heldBy(Survey.Kind.PARKED) ? State.PARKED : state;
    }

    boolean hasOpenRun() {
        return state == State.RUNNING;
    }

    /** Whether it is waiting for its plan or its run to start. */
    boolean idle() {
        return (state == State.PENDING || state == State.PLANNED) && !task.busy();
    }

    /** Whether it is waiting for its site to finish something. */
    boolean working() {
        return task.busy() && !watching;
    }

    Optional<Survey.Hold> hold() {
        return Optional.ofNullable(hold);
    }

    boolean heldBy(Survey.Kind kind) {
        return hold != null && hold.kind() == kind;
    }

    boolean runAwaitsOperator() {
        return heldBy(Survey.Kind.PARKED) || heldBy(Survey.Kind.OPERATOR);
    }

    void hold(Survey.@Nullable Hold now) {
        hold = now;
    }

    /** When its next maintenance window opens, if it was closed at the last check. */
    long opensAtMs() {
        return opensAtMs;
    }

    /** A run that starts outside the maintenance windows would lock the cluster until the next one. */
    boolean windowIsOpen() {
        var windows = cluster.manifest().upgrade().windows();
        var now = RunRecord.now();
        if (opensAtMs <= now && !windows.isEmpty() && !planned().interruptions().isEmpty()) {
            // Recorded in the history, because time zone rules can differ between worker builds.
            opensAtMs = Workflow.sideEffect(Long.class, () -> MaintenanceWindow.earliest(windows, now));
        }
        return opensAtMs <= now;
    }

    void plan() {
        enter(State.PLANNING, "");
        var id = "plan/" + name() + "/" + Workflow.randomUUID();
        var request = rollout.run(cluster, true);
        var options = child(id, request).setWorkflowExecutionTimeout(PLANNING).build();
        task.start(() -> stub(options).executeAsync(RunStatus.class, request), status -> summarize(id), failed("plan"));
    }

    private void summarize(String id) {
        var site = Workflow.newActivityStub(
                FleetActivities.class,
                ActivityOptions.newBuilder(StepOptions.observation(name() + ": summarize the plan"))
                        .setTaskQueue(queue())
                        .build());
        task.start(
                () -> Async.function(site::summarizePlan, new PlanSummary.Request(id)),
                summary -> {
                    plan = summary;
                    enter(State.PLANNED, "");
                },
                failed("read the plan"));
    }

    /** @param stillWanted asked again if the start has to wait for the site */
    void start(BooleanSupplier stillWanted) {
        if (!soak.isWanted()) {
            run();
            return;
        }
        task.start(
                soak::listWorkloads,
                before -> {
                    // What an earlier attempt has broken is not ignored.
                    if (runId.isEmpty()) {
                        soak.ignore(before.unavailable());
                    }
                    if (stillWanted.getAsBoolean()) {
                        run();
                    }
                },
                failed("check the workloads"));
    }

    private void run() {
        enter(State.RUNNING, "");
        var request = rollout.run(cluster, false)
                .with(rollout.options()
                        .approving(planned().interruptions(), planned().appliedManifest(), updates()));
        var run = stub(child(Names.clusterWorkflow(name()), request).build());
        var result = run.executeAsync(RunStatus.class, request);
        task.start(
                run::getExecution,
                execution -> {
                    runId = execution.getRunId();
                    task.start(
                            () -> result, this::finished, failed(rollout.kind().verb()));
                },
                failure -> {
                    if (Objects.requireNonNullElse(result.getFailure(), failure).getCause()
                            instanceof WorkflowExecutionAlreadyStarted) {
                        enter(State.PLANNED, "");
                        hold = new Survey.Hold(Survey.Kind.LOCKED, "another run to finish");
                    } else {
                        failed(rollout.kind().verb()).accept(failure);
                    }
                });
    }

    /** A summary without updates limits none. */
    private List<String> updates() {
        var planned = planned().updates();
        return planned.isEmpty()
                ? planned
                : Stream.concat(planned.stream(), approvedUpdates.stream()).toList();
    }

    private void finished(RunStatus status) {
        if (status.state() == RunState.DONE) {
            approvedUpdates.addAll(RunOptions.updatesIn(status.planChange()));
        }
        var why = status.failure() == null ? "" : status.failure().sentence();
        if (status.state() == RunState.DONE_IN_PART) {
            fail(why);
        } else if (!soak.isWanted()) {
            enter(State.DONE, why);
        } else {
            soak.begin();
            enter(State.SOAKING, "");
            watch(Health.HEALTHY);
        }
    }

    private void watch(Health known) {
        task.start(() -> soak.check(known), this::checked, failed("check the health"));
        watching = true;
    }

    /** Returns whether a check at or after this time has found it healthy, and starts one if not. */
    boolean healthyAt(long ms) {
        if (!soak.healthyAt(ms) && !working()) {
            checkNow();
        }
        return soak.healthyAt(ms);
    }

    private void checkNow() {
        watching = false;
        task.start(() -> soak.check(null), this::checked, failed("check the health"));
    }

    private void checked(SoakCheck check) {
        var condition = check.condition();
        var next = soak.found(condition.health());
        if (next == State.FAILED) {
            fail("it has failed " + soak.failedChecks() + " health checks, the last with " + condition.reason());
        } else {
            enter(next, next == State.SOAKING ? "" : condition.reason());
            watch(condition.health());
        }
    }

    long soakedAtMs() {
        return soak.endsAtMs();
    }

    /** Repeats what has failed. A cluster whose run has succeeded gets no second one. */
    void retry() {
        if (!soak.hasBegun()) {
            enter(plan == null ? State.PENDING : State.PLANNED, "");
            return;
        }
        soak.resume(state == State.FAILED);
        enter(State.SOAKING, "");
        checkNow();
    }

    void skip(String who) {
        task.abandon();
        enter(State.SKIPPED, "by " + who);
    }

    void fail(String why) {
        enter(State.FAILED, why);
    }

    /** Stops planning and watching. An open run continues. */
    void stop() {
        if (!hasOpenRun()) {
            task.abandon();
            state = state == State.PLANNING ? State.PENDING : state;
        }
    }

    /** Called when its wave is over. */
    void conclude() {
        task.abandon();
        if (state == State.SOAKING) {
            enter(State.DONE, "");
        } else if (state.failing()) {
            fail(detail);
        }
    }

    ClusterProgress progress() {
        var awaited = hold().map(Survey.Hold::text)
                .or(() -> Optional.of("the maintenance window at " + Markdown.time(opensAtMs))
                        .filter(any -> idle() && opensAtMs > RunRecord.now()));
        return new ClusterProgress(
                name(),
                site(),
                state(),
                awaited.map(text -> "waiting for " + text).orElse(detail),
                runId,
                plan == null ? null : plan.withoutUpdates(),
                runAwaitsOperator());
    }

    private void enter(State next, String why) {
        state = next;
        detail = why;
        hold = null;
        watching = false;
    }

    private Consumer<RuntimeException> failed(String what) {
        return failure -> fail(
                failure.getCause() instanceof TerminatedFailure
                        ? "its run was terminated"
                        : StepFailure.read(
                                        failure.getCause() instanceof TimeoutFailure timeout ? timeout : failure,
                                        what,
                                        "")
                                .sentence());
    }

    private PlanSummary planned() {
        return Objects.requireNonNull(plan);
    }

    private String queue() {
        return Names.atSite(Workflow.getInfo().getTaskQueue(), site());
    }

    private ChildWorkflowOptions.Builder child(String id, RunRequest request) {
        return ChildRuns.options(rollout.kind(), request, RunSummary.line(rollout.kind(), request))
                .setWorkflowId(id)
                .setTaskQueue(queue());
    }

    private ChildWorkflowStub stub(ChildWorkflowOptions options) {
        return Workflow.newUntypedChildWorkflowStub(Names.workflowType(rollout.kind()), options);
    }
}
