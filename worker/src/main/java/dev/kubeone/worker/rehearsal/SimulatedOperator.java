package dev.kubeone.worker.rehearsal;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.rehearsal.Rehearsal.Question;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import dev.kubeone.steps.step.StepTime;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Responds immediately to the prompts of a rehearsed run and records them. It approves everything, assumes that the
 * cause of a parked step has been fixed, and skips the step if the retry fails.
 */
final class SimulatedOperator {
    private static final String WHO = "rehearsal";
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofMinutes(4);

    private final WorkflowStub run;
    private final KubeOneCluster manifest;
    private final StepTime time;
    private final Consumer<String> repair;
    private final List<Question> questions = new ArrayList<>();
    private final Set<String> fixed = new HashSet<>();
    private Optional<RunStatus> stuck = Optional.empty();

    /**
     * Creates the operator.
     *
     * @param time the rehearsal's clock
     * @param repair clears the simulated faults of a host, given its display name
     */
    SimulatedOperator(WorkflowStub run, KubeOneCluster manifest, StepTime time, Consumer<String> repair) {
        this.run = run;
        this.manifest = manifest;
        this.time = time;
        this.repair = repair;
    }

    List<Question> questions() {
        return questions;
    }

    /** Responds until the run finishes. Returns the final status, or the status at which the run became stuck. */
    RunStatus toTheEnd() {
        var deadline = System.nanoTime() + LONGEST.toNanos();
        while (System.nanoTime() < deadline && !Thread.currentThread().isInterrupted()) {
            var status = run.query("status", RunStatus.class);
            if (status.state().over()) {
                return stuck.orElse(status);
            }
            if (status.state().waitsForPerson()) {
                answer(status);
            } else {
                time.pause(untilNextPoll(status));
            }
        }
        throw FailureKind.UNFORESEEN.error(
                "rehearse",
                manifest.name(),
                "the rehearsal did not finish within " + LONGEST.toMinutes() + " min",
                "check the worker log; this is likely a bug");
    }

    /** No decision is needed until a maintenance window opens. */
    private Duration untilNextPoll(RunStatus status) {
        var working = status.steps().stream().anyMatch(step -> step.state() == StepState.RUNNING);
        var left = Duration.between(time.now(), Instant.ofEpochMilli(status.waitingUntilMs()));
        return working || left.compareTo(BETWEEN_LOOKS) < 0 ? BETWEEN_LOOKS : left;
    }

    private void answer(RunStatus status) {
        if (status.state() == RunState.AWAITING_APPROVAL) {
            approve(status);
        } else {
            status.steps().stream()
                    .filter(step -> step.state() == StepState.PARKED)
                    .findFirst()
                    .ifPresent(step -> decide(status, step));
        }
    }

    private void approve(RunStatus status) {
        var part = status.awaitedPart();
        var asks = part.isEmpty() ? "approval of the plan" : "approval: " + part;
        ask(asks, "kubeone-client approve " + manifest.name(), "approved");
        run.update("approve", Answer.class, new ApproveRequest(status.planHash(), WHO, part));
    }

    private void decide(RunStatus status, StepStatus step) {
        var failure = Objects.requireNonNull(step.failure(), "the parked step has no failure");
        var asks = step.host() + ": " + step.title() + ": " + failure.why();
        if (fixed.add(step.id())) {
            ask(asks, failure.next(), "fixed, then retry");
            repair.accept(step.host());
            update("retry", step);
        } else if (step.skippable()) {
            ask(asks, command("skip", step), "skip");
            update("skip", step);
        } else {
            ask(asks, failure.next(), "none: the rehearsal stops here");
            stuck = Optional.of(status);
            update("cancel", step);
        }
    }

    private void ask(String asks, String answer, String assumed) {
        questions.add(new Question(time.now().toEpochMilli(), asks, answer, assumed));
    }

    private String command(String verb, StepStatus step) {
        return "kubeone-client " + verb + " " + manifest.name() + " --step " + step.id();
    }

    private void update(String verb, StepStatus step) {
        run.update(verb, Answer.class, new DecisionRequest(verb.equals("cancel") ? "" : step.id(), WHO, ""));
    }
}
