package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.StepState;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Workflow;
import org.jspecify.annotations.Nullable;

/** The sequence of a run: observe, plan, approve, execute, observe again. */
final class RunLifecycle {
    /** How often a run observes the cluster again because other runs took the lock first. */
    private static final int MOST_RACES = 3;

    private final RunRecord run;
    private final Runnable publish;
    private final Targets targets;
    private final ClusterObservation observation;
    private final Continuation continuation;
    private final ClusterSchedule schedule;
    private final ClusterClaim claim;

    RunLifecycle(RunRecord run, Runnable publish, Continuation continuation) {
        this.continuation = continuation;
        this.run = run;
        this.publish = publish;
        this.targets = new Targets(run.request().manifest());
        targets.leaving(run.leaving());
        this.observation = new ClusterObservation(run, targets);
        this.schedule = new ClusterSchedule(run);
        this.claim = new ClusterClaim(run, targets);
    }

    /** Returns with the run in a final state. */
    void walk() {
        try {
            if (run.shown().isEmpty()) {
                begin();
            }
            if (!run.walking() && !run.state().over()) {
                prepare();
            }
            if (!run.state().over()) {
                execute();
            }
        } catch (ActivityFailure observationFailed) {
            // Failed steps are parked, so this is a failure of observation or planning.
            var why = StepFailure.read(observationFailed, run.phase().text(), "");
            end(run.decisions().cancelRequested() ? RunState.CANCELLED : RunState.FAILED, why);
        }
        schedule.ended();
    }

    /** Returns when the plan is approved or the run has finished. */
    private void prepare() {
        var plan = run.shown().orElseGet(this::observe);
        var change = run.planChange();
        while (!ended(plan)) {
            var unapproved = run.request().options().unapproved(plan);
            run.show(plan, change.isEmpty() ? unapproved : change);
            if (run.request().autoApprove() && unapproved.isEmpty()) {
                return;
            }
            // After continue-as-new, the approval may arrive before the run starts waiting for it.
            if (!run.decisions().approvedHash().equals(plan.hash())) {
                enter(RunState.AWAITING_APPROVAL, "approval of plan " + plan.hash());
                continuation.safePoint();
                Workflow.await(() -> run.decisions().cancelRequested() || run.state() != RunState.AWAITING_APPROVAL);
            }
            if (cancelled()) {
                return;
            }
            var now = observe();
            if (run.lockLoss().isEmpty()
                    && now.blockers().isEmpty()
                    && now.hash().equals(run.decisions().approvedHash())) {
                return;
            }
            change = PlanDifference.of(plan, now);
            plan = now;
        }
        run.show(plan, change);
    }

    private void begin() {
        enter(RunState.OBSERVING, "a worker");
        run.carriedOutBy(observation.worker());
        schedule.refusal().ifPresent(outdated -> end(RunState.REFUSED, outdated));
    }

    /** Returns a plan that was observed while no other run could change the cluster, or one that changes nothing. */
    private Plan observe() {
        for (var races = 1; ; races++) {
            var plan = observeOnce();
            claim.verify(plan);
            if (run.decisions().cancelRequested() || claim.admits(plan)) {
                return plan;
            }
            if (races == MOST_RACES) {
                return Outcome.withLockRefused(plan);
            }
        }
    }

    private Plan observeOnce() {
        enter(
                RunState.OBSERVING,
                "facts from " + Count.of(run.request().manifest().hosts().size(), "host"));
        return observation.plan(() -> enter(RunState.PLANNING, "the plan"));
    }

    private boolean ended(Plan plan) {
        var problem = targets.problem(plan);
        if (cancelled()) {
            return true;
        }
        if (!plan.blockers().isEmpty()) {
            end(RunState.REFUSED, Outcome.refused(plan));
        } else if (plan.nothingToDo() && !plan.quarantined().isEmpty()) {
            end(RunState.DONE_IN_PART, Outcome.left(plan, FailureKind.DONE_IN_PART, plan.quarantined()));
        } else if (plan.nothingToDo()) {
            endOr(RunState.NOTHING_TO_DO, plan);
        } else if (problem.isPresent()) {
            end(RunState.FAILED, Outcome.unforeseen(plan, problem.get()));
        } else if (run.request().planOnly()) {
            end(RunState.DONE, null);
        }
        return run.state().over();
    }

    private void execute() {
        enter(RunState.RUNNING, "the first step");
        var runner = new PlanRunner(run, targets, publish, continuation);
        if (run.walking()) {
            runner.walkWhatIsLeft();
        } else {
            run.startWalking();
            run.plan().quarantined().forEach(run.steps()::quarantine);
            schedule.beforeChanges();
            claim.beforeChanges();
            observation.recordManifest(run.plan());
            runner.walk();
        }
        var readmission = new Readmission(run, targets, publish, continuation);
        while (readmission.oneIsBack()) {
            enter(RunState.RUNNING, "the first step of a readmitted worker");
            runner.walkWhatIsLeft();
        }
        if (cancelled()) {
            return;
        }
        continuation.safePoint();
        run.enterStage("Observe again");
        enter(RunState.RUNNING, "the final observation to confirm that no changes remain");
        var left = observation.whatIsLeft();
        claim.verify(left);
        if (run.lockLoss().isPresent() && cancelled()) {
            return;
        }
        observation.recordManifest(left);
        if (left.nothingToDo() && run.steps().quarantined().isEmpty()) {
            endOr(RunState.DONE, left);
        } else {
            var skipped = !run.steps().inState(StepState.SKIPPED).isEmpty()
                    || !run.plan().quarantined().isEmpty();
            if (skipped) {
                end(
                        RunState.DONE_IN_PART,
                        Outcome.left(left, FailureKind.DONE_IN_PART, run.steps().quarantined()));
            } else {
                end(RunState.FAILED, notConverged(left));
            }
        }
    }

    private Failure notConverged(Plan left) {
        var ran = run.plan().steps().map(PlannedStep::id).toList();
        var work =
                left.steps().filter(step -> !step.gate()).map(PlannedStep::id).toList();
        return !work.isEmpty() && ran.containsAll(work)
                ? Outcome.withoutEffect(left)
                : Outcome.left(left, FailureKind.RUNTIME, run.steps().quarantined());
    }

    /** Finishes the run in the given state, or as DRIFT_FOUND if findings remain. */
    private void endOr(RunState well, Plan plan) {
        if (plan.kind().repairsDrift() && !run.request().planOnly()) {
            observation.remember(plan);
        }
        schedule.succeeded(plan);
        if (plan.findings().isEmpty()) {
            end(well, null);
        } else {
            end(RunState.DRIFT_FOUND, Outcome.found(plan));
        }
    }

    private boolean cancelled() {
        if (!run.decisions().cancelRequested()) {
            return false;
        }
        if (!run.state().over()) {
            end(
                    run.lockLoss().isPresent() ? RunState.FAILED : RunState.CANCELLED,
                    run.lockLoss().orElse(null));
        }
        return true;
    }

    private void end(RunState last, @Nullable Failure why) {
        claim.finish(last);
        run.end(last, why);
    }

    private void enter(RunState state, String text) {
        run.phase().enter(state, text);
        publish.run();
    }
}
