package dev.kubeone.client.follow;

import dev.kubeone.client.console.Pause;
import dev.kubeone.client.run.Rollout;
import dev.kubeone.client.run.RunReference;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.Watch;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.terminal.Question;
import dev.kubeone.client.text.RolloutText;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.client.watch.Detach;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.fleet.ClusterProgress;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.run.RunState;
import dev.kubeone.workflows.connection.Pollers;
import dev.kubeone.workflows.contract.Names;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Shows the plans of a rollout, prompts for approval, follows it, and sends decisions to it. */
public final class RolloutFollower {
    private final Screen screen;
    private final Server server;
    private final Rollout rollout;
    private final Map<String, String> shown = new HashMap<>();

    public RolloutFollower(Screen screen, Server server, Rollout rollout) {
        this.screen = screen;
        this.server = server;
        this.rollout = rollout;
    }

    /** Follows a rollout that was just started, and returns the exit code. */
    public int started(FleetRequest request, boolean detach) {
        server.link(rollout.execution().getWorkflowId(), rollout.execution().getRunId())
                .ifPresent(link -> screen.say("Web UI: " + link));
        var queue = server.at(request.site()).taskQueue();
        if (!Pollers.any(server.client(), queue)) {
            screen.say("Waiting for a worker on task queue " + queue
                    + ". The field site of the fleet file selects the workers that coordinate a rollout.");
        }
        screen.say("Planning " + Count.of(request.clusters().size(), "cluster"));
        if (request.planOnly()) {
            var status = until(any -> false);
            screen.answer(status, RolloutText.plans(status.waves()));
            return exitCode(status);
        }
        return Detach.possibleDuring(
                screen.hints().complete(comeBack()), screen.console().err(), () -> {
                    var status = until(
                            now -> !now.planHash().isEmpty() || now.state().waitsForPerson());
                    screen.say(RolloutText.plans(status.waves()));
                    if (status.state() == RunState.AWAITING_APPROVAL
                            && status.awaitedWave().isEmpty()
                            && screen.console().inputIsTerminal()) {
                        var confirmed = confirmed(status);
                        screen.say((confirmed
                                        ? approved(status)
                                        : rollout.send("cancel", decision("", "not approved"), status))
                                .message());
                        if (confirmed && detach) {
                            return detached(status);
                        }
                    } else if (detach && status.state() == RunState.RUNNING) {
                        return detached(status);
                    }
                    return follow();
                });
    }

    public int watch() {
        return Detach.possibleDuring(
                screen.hints().complete(comeBack()), screen.console().err(), this::follow);
    }

    public int approve(boolean approved) {
        var status = rollout.open("approve");
        if (status.state() == RunState.AWAITING_APPROVAL) {
            screen.say(RolloutText.plans(status.waves().stream()
                    .filter(wave ->
                            status.awaitedWave().isEmpty() || wave.name().equals(status.awaitedWave()))
                    .toList()));
            if (!approved && !screen.console().inputIsTerminal()) {
                throw FailureKind.USAGE.error(
                        "prompt for approval", "", "standard input is not a terminal; nothing was approved", "add -y");
            }
            if (!approved && !confirmed(status)) {
                screen.say("Nothing was approved. The rollout keeps waiting.");
                return FailureKind.WAITING_FOR_DECISION.exitCode();
            }
        }
        return answered(approved(status));
    }

    /** A run takes only decisions that are signed for it, so parked steps are retried from here. */
    public int retry(String cluster, String reason) {
        var status = rollout.open("retry");
        if (status.state() == RunState.CANCELLING) {
            throw FailureKind.REFUSED_BY_GUARD.error(
                    "retry",
                    rollout.fleet(),
                    "the rollout is being cancelled; nothing was retried",
                    "see which runs it waits for: kubeone-client fleet watch " + rollout.fleet());
        }
        for (var each : status.clusters()) {
            if (each.state() == ClusterProgress.State.PARKED && (cluster.isEmpty() || cluster.equals(each.cluster()))) {
                var run = new RunReference(Names.clusterWorkflow(each.cluster()), each.runId());
                screen.say(each.cluster() + ": "
                        + new Runs(server)
                                .decisions(run)
                                .decide("retry", decision("", reason))
                                .message());
            }
        }
        return answered(rollout.send("retry", decision(cluster, reason), status));
    }

    /** @param cluster "" unless the decision is about one */
    public int decide(String verb, String cluster, String reason) {
        return answered(rollout.send(verb, decision(cluster, reason), rollout.open(verb)));
    }

    private int answered(Answer answer) {
        screen.answer(answer, List.of(rollout.fleet() + ": " + answer.message()));
        return 0;
    }

    private DecisionRequest decision(String cluster, String reason) {
        return new DecisionRequest(cluster, screen.console().who(), reason);
    }

    private Answer approved(RolloutStatus status) {
        return rollout.send(
                "approve",
                new ApproveRequest(status.planHash(), screen.console().who(), status.awaitedWave()),
                status);
    }

    private boolean confirmed(RolloutStatus status) {
        var what = status.awaitedWave().isEmpty() ? "these plans" : "wave " + status.awaitedWave();
        return Question.confirmed(
                screen.console(), "Roll out " + what + " of " + status.fleet() + "? Only 'yes' is accepted: ", "yes");
    }

    private int detached(RolloutStatus status) {
        screen.answer(status, comeBack());
        return 0;
    }

    private List<String> comeBack() {
        return List.of("The rollout continues. To follow it: kubeone-client fleet watch " + rollout.fleet());
    }

    private int follow() {
        var status = until(now -> now.needsOperator() && now.clusters().stream().noneMatch(this::decidedSince));
        screen.answer(status, RolloutText.outcome(status));
        return exitCode(status);
    }

    /** The rollout checks its runs only every few seconds, so it may not know yet that an operator has decided. */
    private boolean decidedSince(ClusterProgress cluster) {
        return cluster.runAwaitsOperator()
                && new Runs(server)
                        .run(new RunReference(Names.clusterWorkflow(cluster.cluster()), cluster.runId()))
                        .snapshot()
                        .status()
                        .filter(run -> !run.state().waitsForPerson())
                        .isPresent();
    }

    /** Prints what changes until the rollout is over or the condition holds. */
    private RolloutStatus until(Predicate<RolloutStatus> enough) {
        var last = Optional.<RolloutStatus>empty();
        var unchanged = Duration.ZERO;
        while (true) {
            var status = rollout.status();
            status.ifPresentOrElse(this::print, () -> {
                print("", "waiting for the Temporal server or a worker");
                server.restartDeadWorker(() -> {});
            });
            if (status.filter(now -> now.state().over() || enough.test(now)).isPresent()) {
                return status.get();
            }
            unchanged = status.equals(last) ? unchanged : Duration.ZERO;
            last = status;
            var pause = Watch.idlePause(unchanged);
            Pause.of(pause);
            unchanged = unchanged.plus(pause);
        }
    }

    private void print(RolloutStatus status) {
        for (var cluster : status.clusters()) {
            var planned = cluster.state().compareTo(ClusterProgress.State.PLANNED) <= 0;
            print(cluster.cluster(), planned && cluster.detail().isEmpty() ? "" : RolloutText.line(cluster));
        }
        print("", status.state() == RunState.RUNNING ? "waiting for " + status.waitingFor() : "");
    }

    private void print(String subject, String line) {
        if (!line.equals(shown.put(subject, line)) && !line.isEmpty()) {
            screen.say("[" + UtcTime.text(screen.nowMs()) + "] " + line);
        }
    }

    private static int exitCode(RolloutStatus status) {
        if (status.needsOperator()) {
            return FailureKind.WAITING_FOR_DECISION.exitCode();
        }
        return switch (status.state()) {
            case DONE -> 0;
            case CANCELLED -> FailureKind.CANCELLED.exitCode();
            default -> FailureKind.DONE_IN_PART.exitCode();
        };
    }
}
