package dev.kubeone.client.dialogue;

import dev.kubeone.client.manifest.ManifestFile;
import dev.kubeone.client.run.ClusterHeldException;
import dev.kubeone.client.run.RunReference;
import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.TemporalRun;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.NextActions;
import dev.kubeone.client.text.PlanText;
import dev.kubeone.client.watch.Detach;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;

/** Starts a run that changes a cluster: shows the plan, asks, lets it run, watches. */
public final class RunDialogue {
    private final RunKind kind;
    private final Screen screen;
    private final boolean approved;
    private final boolean detach;
    private final RunOptions options;
    private String approvedHash = "";

    /**
     * @param approved whether the plan may run without asking
     * @param detach whether to leave once the plan is approved
     * @param options what was asked of the run besides
     */
    public RunDialogue(RunKind kind, Screen screen, boolean approved, boolean detach, RunOptions options) {
        this.options = options;
        this.kind = kind;
        this.screen = screen;
        this.approved = approved;
        this.detach = detach;
    }

    /** Returns the exit code. */
    public int run(ManifestFile file, Server server) {
        return approved || screen.around().inputIsTerminal() ? carriedOut(file, server) : unasked(file, server);
    }

    private int carriedOut(ManifestFile file, Server server) {
        var runs = new Runs(server);
        var cluster = file.manifest().name();
        try {
            return follow(server, runs, started(server, runs, request(file, false)), cluster);
        } catch (ClusterHeldException held) {
            return LockReport.give(screen, server, runs, cluster, held.holder());
        }
    }

    /** Where nobody can be asked, it only plans: what needs no approval is told, all else is refused. */
    private int unasked(ManifestFile file, Server server) {
        var runs = new Runs(server);
        var reference = runs.start(kind, request(file, true));
        var run = runs.run(reference);
        var follow = new RunFollower(screen, server, run);
        var look = follow.until(status -> false);
        showPlan(runs, run);
        if (look.status().filter(RunDialogue::wouldChange).isPresent()) {
            throw nobodyToAsk();
        }
        return follow.report(reference, file.manifest().name(), look);
    }

    /** A run that only plans is done when there is a plan to carry out. */
    private static boolean wouldChange(RunStatus planned) {
        return planned.state() == RunState.DONE;
    }

    private OperatorException nobodyToAsk() {
        return new OperatorException(
                FailureKind.USAGE,
                "ask for approval",
                "",
                "standard input is no terminal, so nobody can be asked, and nothing was changed",
                "add -y to let the plan run without asking, or look first: kubeone-client "
                        + kind.names().planCommand());
    }

    private RunRequest request(ManifestFile file, boolean planOnly) {
        return new RunRequest(
                file.manifest(),
                file.files(),
                approved,
                planOnly,
                screen.around().who(),
                options);
    }

    /** A reset gets the cluster although another run holds it. */
    private RunReference started(Server server, Runs runs, RunRequest request) {
        try {
            return runs.start(kind, request);
        } catch (ClusterHeldException held) {
            var takeover = new Takeover(screen, server, runs, approved);
            if (!kind.removesCluster()
                    || !takeover.take(held.holder(), request.manifest().name())) {
                throw held;
            }
            return runs.start(kind, request);
        }
    }

    private int follow(Server server, Runs runs, RunReference reference, String cluster) {
        var run = runs.run(reference);
        var follow = new RunFollower(screen, server, run);
        server.link(reference.workflowId(), reference.runId()).ifPresent(link -> screen.say("Web UI: " + link));
        var look = Detach.possibleDuring(
                approved ? NextActions.comeBack(cluster) : NextActions.comeBackAndApprove(cluster),
                screen.around().err(),
                () -> approval(runs, reference, run, follow));
        if (look.status().filter(status -> status.state().over()).isPresent()
                || look.status().isEmpty()) {
            return report(server, follow, reference, cluster, look);
        }
        return detach
                ? leave(server, reference, cluster, look)
                : Detach.possibleDuring(
                        NextActions.comeBack(cluster),
                        screen.around().err(),
                        () -> report(server, follow, reference, cluster, toTheEnd(follow, runs, reference, run)));
    }

    private RunSnapshot toTheEnd(RunFollower follow, Runs runs, RunReference reference, TemporalRun run) {
        var look = follow.toTheEnd(this::answered);
        while (awaits(look) && screen.around().inputIsTerminal()) {
            approval(runs, reference, run, follow);
            look = follow.toTheEnd(this::answered);
        }
        return look;
    }

    private int report(Server server, RunFollower follow, RunReference reference, String cluster, RunSnapshot look) {
        var code = follow.report(reference, cluster, look);
        look.status().filter(status -> status.state().over()).ifPresent(new ScheduleDialogue(screen, server)::afterRun);
        return code;
    }

    private int leave(Server server, RunReference reference, String cluster, RunSnapshot look) {
        var link = server.link(reference.workflowId(), reference.runId()).orElse("");
        screen.answer(RunDocument.of(cluster, look, link), NextActions.comeBack(cluster));
        return 0;
    }

    // The plan that is approved is the plan that was shown: the run refuses any other hash.
    private RunSnapshot approval(Runs runs, RunReference reference, TemporalRun run, RunFollower follow) {
        var look = follow.before(next -> !next.planHash().isEmpty() && !looksAgain(next));
        showPlan(runs, run);
        while (awaits(look)) {
            var status = look.status().orElseThrow();
            if (!confirmed(status)) {
                return giveUp(runs, reference, follow);
            }
            look = approve(runs, reference, follow, status);
            if (awaits(look)) {
                follow.endBlock();
                showPlan(runs, run);
            }
        }
        return look;
    }

    private RunSnapshot approve(Runs runs, RunReference reference, RunFollower follow, RunStatus status) {
        try {
            runs.decisions(reference)
                    .approve(ApproveRequest.ofPlan(
                            status.planHash(), screen.around().who()));
            approvedHash = status.planHash();
        } catch (OperatorException refused) {
            if (refused.failure().kind() != FailureKind.REFUSED_BY_GUARD) {
                throw refused;
            }
            screen.say(screen.ink().bad(refused.failure().why()));
        }
        return follow.passing(next -> !answered(next) && !looksAgain(next));
    }

    // After approval the run looks at the hosts once more; only then is it sure that it runs.
    private static boolean looksAgain(RunStatus status) {
        return status.state() == RunState.OBSERVING || status.state() == RunState.PLANNING;
    }

    private RunSnapshot giveUp(Runs runs, RunReference reference, RunFollower follow) {
        screen.say("Not approved; the run is ended and nothing was changed.");
        runs.decisions(reference)
                .decide("cancel", new DecisionRequest("", screen.around().who(), "not approved"));
        return follow.until(status -> false);
    }

    private boolean confirmed(RunStatus status) {
        screen.say(NextActions.change(status, screen.ink()));
        return ApprovalQuestion.approved(screen.around(), kind, status.cluster());
    }

    private void showPlan(Runs runs, TemporalRun run) {
        run.plan().ifPresent(plan -> {
            screen.say(PlanText.lines(plan, screen.ink(), screen.all()));
            if (!plan.nothingToDo()) {
                runs.forecast(plan.cluster()).whole(plan).ifPresent(screen::say);
            }
        });
    }

    private boolean awaits(RunSnapshot look) {
        return look.status()
                .filter(RunDialogue::awaitsPlan)
                .filter(status -> !answered(status))
                .isPresent();
    }

    // The run may still show the question that was just answered.
    private boolean answered(RunStatus status) {
        return awaitsPlan(status) && status.planHash().equals(approvedHash);
    }

    // A part of a plan that runs is approved by whoever comes with the command for it; to refuse it ends nothing.
    private static boolean awaitsPlan(RunStatus status) {
        return status.state() == RunState.AWAITING_APPROVAL
                && status.awaitedPart().isEmpty();
    }
}
