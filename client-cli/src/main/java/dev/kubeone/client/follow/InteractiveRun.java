package dev.kubeone.client.follow;

import dev.kubeone.client.backup.BackupKeyFile;
import dev.kubeone.client.run.ClusterHeldException;
import dev.kubeone.client.run.RunReference;
import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.Schedules;
import dev.kubeone.client.run.TemporalRun;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.Forecast;
import dev.kubeone.client.text.NextActions;
import dev.kubeone.client.text.PlanText;
import dev.kubeone.client.watch.Detach;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Starts a run that changes a cluster, shows its plan, prompts for approval and follows the run. */
public final class InteractiveRun {
    private final RunKind kind;
    private final Screen screen;
    private final boolean approved;
    private final boolean detach;
    private final RunOptions options;
    /** A plan that has changed is shown again, but its warnings are not. */
    private final Set<String> warned = new HashSet<>();

    private String approvedHash = "";
    private boolean yesSuffices;
    private boolean leavesCluster = true;

    /**
     * @param approved whether to run the plan without prompting
     * @param detach whether to exit once the plan is approved
     */
    public InteractiveRun(RunKind kind, Screen screen, boolean approved, boolean detach, RunOptions options) {
        this.options = options;
        this.kind = kind;
        this.screen = screen;
        this.approved = approved;
        this.detach = detach;
    }

    /** Accepts "yes" where the prompt would otherwise require the cluster name. */
    public void acceptYes() {
        yesSuffices = true;
    }

    /** Omits the suggestion to fetch the kubeconfig from the summary. */
    public void expectNoCluster() {
        leavesCluster = false;
    }

    /** Returns the exit code. */
    public int run(ManifestFile file, Server server) {
        return approved || screen.console().inputIsTerminal() ? execute(file, server) : planOnly(file, server);
    }

    private int execute(ManifestFile file, Server server) {
        var runs = new Runs(server, screen.hints().command());
        var cluster = file.manifest().name();
        try {
            return follow(server, runs, started(server, runs, request(file, false)), cluster);
        } catch (ClusterHeldException held) {
            return LockReport.give(screen, server, runs, cluster);
        }
    }

    /** Without a terminal, only plans. A result that needs no approval is reported; a plan with changes is rejected. */
    private int planOnly(ManifestFile file, Server server) {
        var runs = new Runs(server);
        var reference = runs.start(kind, request(file, true));
        var run = runs.run(reference);
        var follow = new RunFollower(screen, server, run).suggestingNext(leavesCluster);
        var snapshot = follow.until(status -> false);
        showPlan(runs, run, follow);
        if (snapshot.status().filter(InteractiveRun::wouldChange).isPresent()) {
            throw cannotPrompt();
        }
        return follow.report(reference, file.manifest().name(), snapshot);
    }

    /** A plan-only run finishes as DONE if the plan has steps to run. */
    private static boolean wouldChange(RunStatus planned) {
        return planned.state() == RunState.DONE;
    }

    private OperatorException cannotPrompt() {
        return FailureKind.USAGE.error(
                "prompt for approval",
                "",
                "standard input is not a terminal; nothing was changed",
                "add -y to run the plan above without prompting");
    }

    private RunRequest request(ManifestFile file, boolean planOnly) {
        return new RunRequest(
                file.manifest(),
                file.files(),
                approved,
                planOnly,
                screen.console().who(),
                planOnly ? options : backupKey().offeredIn(options, Stream.of(file.manifest())));
    }

    private BackupKeyFile backupKey() {
        return BackupKeyFile.of(screen.console(), "");
    }

    /** A plan lists recipients only if the cluster has none yet. */
    private boolean adoptsBackupKey(Plan plan) {
        return plan.record() != null
                && !plan.record().recipients().isEmpty()
                && Files.exists(backupKey().path())
                && plan.record().recipients().equals(backupKey().recipients());
    }

    /** A reset can take over a cluster that is locked by another run. */
    private RunReference started(Server server, Runs runs, RunRequest request) {
        try {
            return runs.start(kind, request);
        } catch (ClusterHeldException held) {
            var takeover = new Takeover(screen, server, runs, approved);
            if (!kind.removesCluster() || !takeover.take(request.manifest().name())) {
                throw held;
            }
            return runs.start(kind, request);
        }
    }

    private int follow(Server server, Runs runs, RunReference reference, String cluster) {
        var run = runs.run(reference);
        var follow = new RunFollower(screen, server, run).suggestingNext(leavesCluster);
        server.link(reference.workflowId(), reference.runId()).ifPresent(link -> screen.say("Web UI: " + link));
        var snapshot = Detach.possibleDuring(
                screen.hints()
                        .complete(approved ? NextActions.comeBack(cluster) : NextActions.comeBackAndApprove(cluster)),
                screen.console().err(),
                () -> approval(runs, reference, run, follow));
        if (snapshot.status().filter(status -> status.state().over()).isPresent()
                || snapshot.status().isEmpty()) {
            return report(server, follow, reference, cluster, snapshot);
        }
        return detach
                ? leave(server, reference, cluster, snapshot)
                : Detach.possibleDuring(
                        screen.hints().complete(NextActions.comeBack(cluster)),
                        screen.console().err(),
                        () -> report(server, follow, reference, cluster, toTheEnd(follow, runs, reference, run)));
    }

    private RunSnapshot toTheEnd(RunFollower follow, Runs runs, RunReference reference, TemporalRun run) {
        var snapshot = follow.toTheEnd(this::answered);
        while (awaits(snapshot) && screen.console().inputIsTerminal()) {
            approval(runs, reference, run, follow);
            snapshot = follow.toTheEnd(this::answered);
        }
        return snapshot;
    }

    private int report(
            Server server, RunFollower follow, RunReference reference, String cluster, RunSnapshot snapshot) {
        var code = follow.report(reference, cluster, snapshot);
        snapshot.status()
                .filter(status -> status.state().over())
                .ifPresent(new ScheduleNotice(screen, new Schedules(server))::afterRun);
        return code;
    }

    private int leave(Server server, RunReference reference, String cluster, RunSnapshot snapshot) {
        var link = server.link(reference.workflowId(), reference.runId()).orElse("");
        screen.answer(RunDocument.of(cluster, snapshot, link), NextActions.comeBack(cluster));
        return 0;
    }

    // The approval contains the hash of the displayed plan. The run rejects any other hash.
    private RunSnapshot approval(Runs runs, RunReference reference, TemporalRun run, RunFollower follow) {
        var snapshot = follow.before(next -> !next.planHash().isEmpty() && !isObserving(next));
        showPlan(runs, run, follow);
        while (awaits(snapshot)) {
            var status = snapshot.status().orElseThrow();
            if (!confirmed(status)) {
                return giveUp(runs, reference, follow);
            }
            snapshot = approve(runs, reference, follow, status);
            if (awaits(snapshot)) {
                follow.endBlock();
                showPlan(runs, run, follow);
            }
        }
        return snapshot;
    }

    private RunSnapshot approve(Runs runs, RunReference reference, RunFollower follow, RunStatus status) {
        try {
            runs.decisions(reference)
                    .approve(ApproveRequest.ofPlan(
                            status.planHash(), screen.console().who()));
            approvedHash = status.planHash();
        } catch (OperatorException refused) {
            if (refused.failure().kind() != FailureKind.REFUSED_BY_GUARD) {
                throw refused;
            }
            screen.say(screen.ink().bad(refused.failure().why()));
        }
        return follow.untilInSameBlock(next -> !answered(next) && !isObserving(next));
    }

    // After approval, the run observes the hosts again and proceeds only if the plan is unchanged.
    private static boolean isObserving(RunStatus status) {
        return status.state() == RunState.OBSERVING || status.state() == RunState.PLANNING;
    }

    private RunSnapshot giveUp(Runs runs, RunReference reference, RunFollower follow) {
        screen.say("The plan was not approved. Nothing was changed.");
        runs.decisions(reference)
                .decide("cancel", new DecisionRequest("", screen.console().who(), "not approved"));
        return follow.until(status -> false);
    }

    private boolean confirmed(RunStatus status) {
        screen.say(NextActions.change(status, screen.ink()));
        return yesSuffices
                ? ApprovalQuestion.approvedWithYes(screen.console(), kind, status.cluster())
                : ApprovalQuestion.approved(screen.console(), kind, status.cluster());
    }

    private void showPlan(Runs runs, TemporalRun run, RunFollower follow) {
        run.plan().ifPresent(plan -> {
            var unseen = plan.warnings().stream().filter(warned::add).toList();
            screen.say(PlanText.lines(plan.toBuilder().warnings(unseen).build(), screen.ink(), screen.all()));
            if (adoptsBackupKey(plan) && warned.add(backupKey().reminder())) {
                screen.console().err().println(backupKey().reminder());
            }
            follow.planShown(plan);
            if (!plan.nothingToDo()) {
                Forecast.by(runs.earlier(plan.cluster())).whole(plan).ifPresent(screen::say);
            }
        });
    }

    private boolean awaits(RunSnapshot snapshot) {
        return snapshot.status()
                .filter(InteractiveRun::awaitsPlan)
                .filter(status -> !answered(status))
                .isPresent();
    }

    // The status may still show the approval request that was just answered.
    private boolean answered(RunStatus status) {
        return awaitsPlan(status) && status.planHash().equals(approvedHash);
    }

    // Parts of a running plan are approved with the approve command. Declining a part does not cancel the run.
    private static boolean awaitsPlan(RunStatus status) {
        return status.state() == RunState.AWAITING_APPROVAL
                && status.awaitedPart().isEmpty();
    }
}
