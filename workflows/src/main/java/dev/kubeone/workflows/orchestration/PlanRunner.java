package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.record.RunLock;
import dev.kubeone.model.run.StepState;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Executes a plan. Stages run in order, the lanes of a stage in parallel, and the steps of a lane in order, with one
 * activity per step. A step that depends on steps in other lanes starts after them.
 *
 * <p>A step that exhausts its attempts is parked. Its lane waits for an operator decision while the other lanes
 * continue. A step that fails as DONE_IN_PART skips the remaining steps of its host, and the lane continues with the
 * next host. Within the failure budget, a failed worker is quarantined for the rest of the run. A single loop drives
 * all lanes without starting threads, so a stage can have hundreds of lanes.
 */
final class PlanRunner {
    /** The maximum number of steps that run in parallel. */
    static final int MOST_AT_ONCE = 50;

    private static final String WORKLOAD_GATE = "CheckWorkloads";

    private final RunRecord run;
    private final Targets targets;
    private final Runnable publish;
    private final FailureBudget budget;
    private final SafePoints safePoints;
    private final Continuation continuation;
    private int inFlight;

    /** @param publish publishes the run's state after each change */
    PlanRunner(RunRecord run, Targets targets, Runnable publish, Continuation continuation) {
        this.continuation = continuation;
        this.run = run;
        this.targets = targets;
        this.publish = publish;
        this.budget = new FailureBudget(run);
        this.safePoints = new SafePoints(run, publish, continuation);
    }

    /**
     * Returns after the last stage or, if the run is cancelled, once no step is running. Stages that have not started
     * may be regrouped in the meantime.
     */
    void walk() {
        walk(n -> true);
    }

    /** Executes only the stages that have unfinished steps. */
    void walkWhatIsLeft() {
        walk(n -> run.plan().stages().get(n).lanes().stream()
                .flatMap(lane -> lane.steps().stream())
                .anyMatch(step -> !run.steps().get(step.id()).over()));
    }

    private void walk(IntPredicate hasWork) {
        for (var n = 0; n < run.plan().stages().size(); n++) {
            if (!hasWork.test(n)) {
                continue;
            }
            if (!run.inside(n) && !safePoints.passed(n)) {
                break;
            }
            walkStage(run.begin(n));
            run.leaveStage();
            if (run.lockLoss().isPresent()) {
                return;
            }
            if (run.decisions().cancelRequested()) {
                new CancelledDrains(run, this::startCleanup).uncordon();
                break;
            }
        }
        if (run.decisions().cancelRequested()) {
            CancelledCleanup.unblock(run, this::startCleanup);
        }
    }

    private void walkStage(Stage stage) {
        var lanes =
                stage.lanes().stream().map(lane -> new LaneWalk(stage, lane)).toList();
        while (!over(lanes)) {
            lanes.forEach(LaneWalk::advance);
            publish.run();
            if (inFlight == 0 && !over(lanes)) {
                continuation.safePoint();
            }
            Workflow.await(() -> over(lanes)
                    || (inFlight == 0 && continuation.due())
                    || lanes.stream().anyMatch(lane -> lane.canAdvance() || lane.canBeInterrupted()));
            lanes.stream().filter(LaneWalk::canBeInterrupted).forEach(LaneWalk::interrupt);
        }
    }

    private boolean over(List<LaneWalk> lanes) {
        return inFlight == 0
                && (run.decisions().cancelRequested() || lanes.stream().allMatch(LaneWalk::over));
    }

    private boolean mayStart() {
        return !run.decisions().paused()
                && !run.decisions().cancelRequested()
                && inFlight < MOST_AT_ONCE
                && !continuation.due();
    }

    private Promise<StepResult> startCleanup(PlannedStep step) {
        return WorkerLoss.admitted(() -> start(step));
    }

    private Promise<StepResult> start(PlannedStep step) {
        var input = StepInputBuilder.builder()
                .cluster(run.request().manifest().name())
                .runId(run.runId())
                // The epoch is ordered across machines, whose clocks and start times are not.
                .fence(Math.max(run.startedAtMs(), run.lockEpoch()))
                .lockEpoch(run.lockEpoch())
                .step(step)
                .target(targets.of(step))
                .controlPlanes(targets.controlPlanes(run.steps()))
                .workers(
                        step.name().equals(WORKLOAD_GATE)
                                ? targets.suspects(run.steps().inState(StepState.DONE))
                                : List.of())
                .leftOut(List.copyOf(run.steps().quarantined().keySet()))
                .files(files(step))
                .source(ObjectSource.of(
                        step, run.request().manifest(), run.request().files()))
                .build();
        var options = StepOptions.step(step.policy(), step.host() + ": " + step.title());
        return Workflow.newUntypedActivityStub(options).executeAsync(step.name(), StepResult.class, input);
    }

    /** Returns only the files that the step refers to, because every input is stored in the history. */
    private NamedFiles files(PlannedStep step) {
        var files = run.request().files();
        return files == null
                ? NamedFiles.NONE
                : files.named().referredToBy(step.inputs().values());
    }

    /** The execution state of one lane. */
    private final class LaneWalk {
        private final Stage stage;
        private final List<PlannedStep> steps;
        private int next;
        private @Nullable Promise<StepResult> running;
        private @Nullable CancellationScope scope;
        private boolean interrupted;
        private int workersLost;

        LaneWalk(Stage stage, Lane lane) {
            this.stage = stage;
            this.steps = lane.steps();
        }

        boolean over() {
            return next == steps.size();
        }

        boolean canAdvance() {
            if (running != null) {
                return running.isCompleted();
            }
            return !over() && (current().over() || readyToStart());
        }

        void advance() {
            if (running != null && running.isCompleted()) {
                settle();
            }
            while (running == null && !over() && current().over()) {
                next++;
                workersLost = 0;
            }
            if (running == null && !over() && readyToStart()) {
                begin();
            }
        }

        private boolean readyToStart() {
            return current().state() == StepState.PENDING
                    && mayStart()
                    && run.steps().heldBackBy(current()).isEmpty();
        }

        private StepRecord current() {
            return run.steps().get(steps.get(next).id());
        }

        private void begin() {
            current().start(RunRecord.now());
            scope = Workflow.newCancellationScope(
                    () -> running = start(current().step()));
            scope.run();
            inFlight++;
        }

        boolean canBeInterrupted() {
            return running != null
                    && !running.isCompleted()
                    && !interrupted
                    && run.decisions().cancelRequested()
                    && current().step().policy().interruptible();
        }

        void interrupt() {
            interrupted = true;
            Objects.requireNonNull(scope).cancel("the run was cancelled");
        }

        private void settle() {
            var ended = Objects.requireNonNull(running);
            var step = current();
            running = null;
            inFlight--;
            if (ended.getFailure() == null) {
                step.finish(ended.get(), RunRecord.now());
            } else if (interrupted) {
                step.interrupt("the run was cancelled", RunRecord.now());
            } else if (StepFailure.deferred(ended.getFailure())
                    || (StepFailure.workerLost(ended.getFailure()) && workersLost++ < WorkerLoss.MOST)) {
                step.retry(RunRecord.now());
            } else {
                stopped(StepFailure.read(
                        ended.getFailure(), step.step().title(), step.step().host()));
            }
        }

        /** Skips the host if the step requests it or the failure budget allows it. Otherwise, parks the step. */
        private void stopped(Failure why) {
            var host = steps.get(next).host();
            if (RunLock.isLoss(why)) {
                current().interrupt("the run has lost the lock", RunRecord.now());
                run.lockLost(why);
            } else if (why.kind() == FailureKind.DONE_IN_PART) {
                steps.stream()
                        .skip(next)
                        .takeWhile(step -> step.host().equals(host))
                        .forEach(step -> run.steps().get(step.id()).quarantine(why, RunRecord.now()));
            } else if (budget.covers(stage, steps.get(next), why)) {
                run.steps().quarantine(host, why);
            } else {
                current().park(why, RunRecord.now());
            }
        }
    }
}
