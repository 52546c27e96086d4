package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.fields.Limit;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.CarriedRun;
import dev.kubeone.model.messages.CarriedRunBuilder;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.record.Requester;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.RunStatusBuilder;
import io.temporal.workflow.Workflow;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of an open run: its phase, its steps and the operator decisions. The reported state is derived from these
 * three.
 */
final class RunRecord {
    private static final int BETWEEN = -1;

    private final RunKind kind;
    private final RunRequest request;
    private final String runId;
    private final long startedAtMs;
    private final RunPhase phase;
    private final StepRecords steps = new StepRecords();
    private final DecisionLog decisions = new DecisionLog();
    private @Nullable Plan plan;
    private List<String> planChange = List.of();
    private String stage = "";
    private int begun;
    private int inside = BETWEEN;
    private boolean walking;
    private @Nullable Failure failure;
    private WorkerFacts worker = WorkerFacts.silent(false, "", "");
    private List<HostConfig> leaving = List.of();
    private long awaitsHostsSinceMs;
    private boolean continued;
    private long lockEpoch;
    private @Nullable Failure lockLost;

    /** @param newRunId the ID to use unless the run continues from an earlier history */
    RunRecord(RunKind kind, RunRequest request, String newRunId) {
        var carried = request.carried();
        this.kind = kind;
        this.request = request.from(null);
        this.runId = carried == null ? newRunId : carried.runId();
        this.startedAtMs = carried == null ? now() : carried.startedAtMs();
        this.phase = new RunPhase(startedAtMs);
        if (carried != null) {
            restore(carried);
        }
    }

    private void restore(CarriedRun carried) {
        worker = carried.worker();
        leaving = carried.leaving();
        lockEpoch = carried.lockEpoch();
        awaitsHostsSinceMs = carried.awaitsHostsSinceMs();
        show(carried.plan(), carried.planChange());
        steps.restore(carried.steps(), carried.quarantined());
        decisions.restore(carried.decisions(), carried.approvedParts(), carried.pausedSinceMs());
        walking = carried.walking();
        begun = carried.begun();
        inside = carried.inside();
        stage = carried.stage();
        phase.enter(walking ? RunState.RUNNING : RunState.AWAITING_APPROVAL, "");
    }

    /** Returns the state to carry into a new history, and marks this history as continued. */
    CarriedRun carryOn(String notified) {
        continued = true;
        return CarriedRunBuilder.builder()
                .runId(runId)
                .startedAtMs(startedAtMs)
                .worker(worker)
                .walking(walking)
                .begun(begun)
                .inside(inside)
                .stage(stage)
                .plan(plan())
                .planChange(planChange)
                .leaving(leaving)
                .steps(steps.carried())
                .quarantined(steps.quarantined())
                .decisions(decisions.all())
                .approvedParts(decisions.approvedParts())
                .pausedSinceMs(decisions.pausedSinceMs())
                .awaitsHostsSinceMs(awaitsHostsSinceMs)
                .notified(notified)
                .lockEpoch(lockEpoch)
                .build();
    }

    /** Returns the workflow time in epoch milliseconds. */
    static long now() {
        return Workflow.currentTimeMillis();
    }

    RunKind kind() {
        return kind;
    }

    RunRequest request() {
        return request;
    }

    String runId() {
        return runId;
    }

    /**
     * Returns the start time in epoch milliseconds. It increases with each run of a cluster, because runs never
     * overlap.
     */
    long startedAtMs() {
        return startedAtMs;
    }

    RunPhase phase() {
        return phase;
    }

    StepRecords steps() {
        return steps;
    }

    DecisionLog decisions() {
        return decisions;
    }

    /** Records the facts of the worker that executes the run. */
    void carriedOutBy(WorkerFacts facts) {
        worker = facts;
    }

    /** Returns the hosts that were removed from the manifest and may have steps in the plan. */
    List<HostConfig> leaving() {
        return leaving;
    }

    void leaving(List<HostConfig> hosts) {
        leaving = hosts;
    }

    /**
     * Returns when the run started waiting for quarantined hosts, in epoch milliseconds. The first call starts the
     * wait.
     */
    long awaitsHostsSinceMs() {
        awaitsHostsSinceMs = awaitsHostsSinceMs == 0 ? now() : awaitsHostsSinceMs;
        return awaitsHostsSinceMs;
    }

    Requester requester() {
        return new Requester(runId, requestedBy(), request.planOnly(), ClusterSchedule.startedByFiring());
    }

    private String requestedBy() {
        return worker.askedBy().isEmpty() ? request.requestedBy() : worker.askedBy();
    }

    /** Returns the epoch of the run's lock on the control planes, or 0 if it has none. */
    long lockEpoch() {
        return lockEpoch;
    }

    void locked(long epoch) {
        lockEpoch = epoch;
    }

    /** Stops the run as a cancellation does, but without any cleanup, because the cluster is another run's. */
    void lockLost(Failure why) {
        lockLost = why;
        decisions.cancel();
    }

    Optional<Failure> lockLoss() {
        return Optional.ofNullable(lockLost);
    }

    /** Returns whether the worker has a notification receiver. */
    boolean notifies() {
        return worker.tells();
    }

    /** Whether the worker keeps the cluster's schedule current. */
    boolean tracksSchedules() {
        return worker.tracksSchedules();
    }

    void show(Plan shown, List<String> change) {
        plan = shown;
        planChange = change;
        steps.begin(shown);
    }

    /** Returns the current plan, which is available after the first call to {@link #show}. */
    Plan plan() {
        return Objects.requireNonNull(plan, "there is no plan yet");
    }

    Optional<Plan> shown() {
        return Optional.ofNullable(plan);
    }

    /** Returns how the plan changed after it was first shown. */
    List<String> planChange() {
        return planChange;
    }

    /** Marks the start of execution. From this point, stages that have not started can be regrouped. */
    void startWalking() {
        walking = true;
    }

    boolean walking() {
        return walking;
    }

    /** Starts a stage. A started stage is never regrouped. */
    Stage begin(int number) {
        begun = Math.max(begun, number + 1);
        inside = number;
        var next = plan().stages().get(number);
        enterStage(next.title());
        return next;
    }

    /** Returns whether the stage is in progress. Such a stage continues without waiting for an approval or a window. */
    boolean inside(int number) {
        return inside == number;
    }

    void leaveStage() {
        inside = BETWEEN;
    }

    void enterStage(String title) {
        stage = title;
    }

    String stage() {
        return stage;
    }

    /** Regroups the batches that have not started. */
    void limitTo(Limit limit) {
        plan = plan().limitedTo(limit, begun);
        steps.recut(plan);
    }

    long batchesLeft() {
        return plan().stages().stream()
                .skip(begun)
                .filter(left -> left.part().kind() == Part.Kind.BATCH)
                .count();
    }

    void awaitApprovalOf(Stage next) {
        phase.awaitApproval(next.title(), "approval to start: " + next.title() + hosts(next));
    }

    void approveAwaitedPart() {
        decisions.approvePart(phase.awaitedPart());
        phase.enter(RunState.RUNNING, "");
    }

    void awaitWindow(Stage next, long opensAtMs) {
        phase.enterUntil(opensAtMs, RunState.RUNNING, "the maintenance window to start: " + next.title() + hosts(next));
    }

    /** Returns a suffix such as " (w-2, w-3)" for stages whose title does not include the hosts. */
    private static String hosts(Stage stage) {
        var names = stage.lanes().stream().map(Lane::title).toList();
        return stage.part().kind() == Part.Kind.BATCH ? " (" + String.join(", ", names) + ")" : "";
    }

    void end(RunState last, @Nullable Failure why) {
        if (last == RunState.CANCELLED || lockLost != null) {
            steps.cancelRest();
        }
        failure = why;
        phase.enter(last, "");
    }

    RunState state() {
        var at = phase.state();
        if (at.over()) {
            return at;
        }
        if (decisions.cancelRequested()) {
            return RunState.CANCELLING;
        }
        if (at == RunState.AWAITING_APPROVAL) {
            return at;
        }
        if (decisions.paused()) {
            return RunState.PAUSED;
        }
        return at == RunState.RUNNING && !steps.parked().isEmpty() ? RunState.NEEDS_ATTENTION : at;
    }

    RunStatus status() {
        var waiting = Waiting.of(this);
        return RunStatusBuilder.builder()
                .cluster(request.manifest().name())
                .kind(kind)
                .kubernetesVersion(request.manifest().versions().kubernetes())
                .runId(runId)
                .requestedBy(requestedBy())
                .state(state())
                .startedAtMs(startedAtMs)
                .endedAtMs(phase.endedAtMs())
                .waitingFor(waiting.text())
                .waitingSinceMs(waiting.sinceMs())
                .waitingUntilMs(waiting.untilMs())
                .planHash(plan == null ? "" : plan.hash())
                .action(plan == null ? "" : plan.action())
                .next(plan == null ? List.of() : plan.next())
                .planChange(planChange)
                .steps(steps.statuses())
                .decisions(decisions.all())
                .failure(failure)
                .simulated(worker.simulated())
                .awaitedPart(phase.awaitedPart())
                .continued(continued)
                .build();
    }
}
