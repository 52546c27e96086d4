package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.fleet.ClusterProgress.State;
import dev.kubeone.model.fleet.Survey;
import dev.kubeone.model.fleet.Wave;
import dev.kubeone.model.run.RunState;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The sequence of a rollout: plan every cluster, await approval, then change and soak one wave after the other. */
final class FleetRunner {
    private final FleetRecord fleet;
    private final FleetSurveys surveys;
    private final DecisionLog decisions;
    private final Runnable publish;
    private final FleetTask timer = new FleetTask();
    private long timerEndsAtMs;
    private int seenDecisions;

    FleetRunner(FleetRecord fleet, Runnable publish) {
        this.fleet = fleet;
        this.surveys = fleet.surveys();
        this.decisions = fleet.decisions();
        this.publish = publish;
    }

    /** Returns the final state. */
    RunState run() {
        publish.run();
        surveys.refresh(fleet.members());
        if (surveys.refusal().isPresent()) {
            return RunState.REFUSED;
        }
        drive(this::planned);
        if (!fleet.request().planOnly()) {
            if (!fleet.request().autoApprove() && fleet.members().stream().anyMatch(FleetMember::idle)) {
                awaitApproval("");
            }
            fleet.waves().forEach(this::roll);
        }
        if (decisions.cancelRequested()) {
            return RunState.CANCELLED;
        }
        var goal = fleet.request().planOnly() ? State.PLANNED : State.DONE;
        var whole = fleet.members().stream().allMatch(member -> member.state() == goal);
        return whole ? RunState.DONE : RunState.DONE_IN_PART;
    }

    /** A failed plan keeps the rollout from starting, but not the other clusters from being planned. */
    private boolean planned() {
        var planOnly = fleet.request().planOnly();
        for (var member : fleet.where(member -> member.state() == State.PENDING)) {
            if (planOnly && member.heldBy(Survey.Kind.OFFLINE)) {
                member.fail(Survey.offline(member.site()));
            } else if ((planOnly || member.hold().isEmpty()) && freeSlots() > 0 && !decisions.paused()) {
                member.plan();
            }
        }
        var pending = fleet.where(member -> member.state() == State.PENDING);
        surveys.watch(
                planOnly || decisions.paused()
                        ? List.of()
                        : pending.stream()
                                .filter(member -> member.hold().isPresent())
                                .toList());
        return pending.isEmpty() && fleet.where(FleetMember::working).isEmpty() && (planOnly || !fleet.halted());
    }

    private void awaitApproval(String wave) {
        if (!decisions.cancelRequested()) {
            fleet.awaitApprovalOf(wave);
            publish.run();
            Workflow.await(() -> decisions.cancelRequested() || fleet.phase() != RunState.AWAITING_APPROVAL);
        }
    }

    private void roll(Wave<FleetMember> wave) {
        fleet.begin(wave);
        if (wave.approval()) {
            awaitApproval(wave.name());
        }
        drive(this::rolled);
        if (!decisions.cancelRequested()) {
            wave.clusters().forEach(FleetMember::conclude);
        }
    }

    private boolean rolled() {
        var starts = !startable().isEmpty();
        var retried = seenDecisions != decisions.all().size()
                && !fleet.where(FleetMember::hasOpenRun).isEmpty();
        seenDecisions = decisions.all().size();
        if (starts || retried) {
            // A run may have failed, or the signer's key may have been revoked, since the last survey.
            surveys.refresh(fleet.where(member -> member.idle() || member.working()));
            advance();
            startable().forEach(member -> member.start(fleet::mayStart));
        }
        var open = fleet.mayStart() && freeSlots() > 0;
        surveys.watch(fleet.where(member ->
                member.working() || (open && member.idle() && member.hold().isPresent())));
        return soaked();
    }

    private List<FleetMember> startable() {
        var chosen = new ArrayList<FleetMember>();
        for (var member : fleet.where(FleetMember::idle)) {
            if (fleet.mayStart() && chosen.size() < freeSlots() && member.hold().isEmpty() && member.windowIsOpen()) {
                chosen.add(member);
            }
        }
        return chosen;
    }

    private int freeSlots() {
        return fleet.current().concurrency() - fleet.where(FleetMember::working).size();
    }

    /** The soak time starts when the last cluster has finished or recovered, and ends with a check of each. */
    private boolean soaked() {
        var soaking = fleet.where(member -> member.state() == State.SOAKING);
        var changing = fleet.where(member -> member.state() == State.PLANNED || member.hasOpenRun());
        var soakEndsAtMs = changing.isEmpty()
                ? soaking.stream().mapToLong(FleetMember::soakedAtMs).max().orElse(0)
                : 0;
        fleet.soakUntil(soakEndsAtMs);
        if (!changing.isEmpty() || !fleet.mayStart() || RunRecord.now() < soakEndsAtMs) {
            return false;
        }
        var unchecked = soaking.stream()
                .filter(member -> !member.healthyAt(soakEndsAtMs))
                .toList();
        surveys.watch(unchecked);
        return unchecked.isEmpty();
    }

    /** Calls {@code over} after every event until it returns true, or until a cancelled rollout has no open run. */
    private void drive(BooleanSupplier over) {
        while (true) {
            var seen = decisions.all().size();
            advance();
            if (decisions.cancelRequested() ? stopped() : over.getAsBoolean()) {
                break;
            }
            setTimer();
            publish.run();
            Workflow.await(() -> seen != decisions.all().size() || tasks().anyMatch(FleetTask::ready));
        }
        surveys.task().abandon();
        timer.abandon();
    }

    private boolean stopped() {
        fleet.members().forEach(FleetMember::stop);
        surveys.watch(fleet.where(FleetMember::hasOpenRun));
        return fleet.where(FleetMember::hasOpenRun).isEmpty();
    }

    private void advance() {
        tasks().forEach(FleetTask::advance);
    }

    private Stream<FleetTask> tasks() {
        return Stream.concat(
                Stream.of(surveys.task(), timer),
                fleet.current().clusters().stream().map(FleetMember::task));
    }

    /** Wakes the loop when the soak time ends or a maintenance window opens. */
    private void setTimer() {
        var now = RunRecord.now();
        var next = LongStream.concat(
                        LongStream.of(fleet.soakEndsAtMs()),
                        fleet.where(FleetMember::idle).stream().mapToLong(FleetMember::opensAtMs))
                .filter(ms -> ms > now)
                .min();
        if (next.isPresent() && (!timer.busy() || next.getAsLong() != timerEndsAtMs)) {
            timerEndsAtMs = next.getAsLong();
            timer.start(() -> Workflow.newTimer(Duration.ofMillis(timerEndsAtMs - now)), fired -> {}, failure -> {
                throw failure;
            });
        }
    }
}
