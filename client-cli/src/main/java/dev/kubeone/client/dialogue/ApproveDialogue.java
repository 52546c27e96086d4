package dev.kubeone.client.dialogue;

import dev.kubeone.client.console.Question;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.TemporalRun;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.PlanText;
import dev.kubeone.client.text.Words;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.run.RunStatus;
import java.util.List;

/** Approves a pending plan, either by its hash or after showing it and prompting for confirmation. */
public final class ApproveDialogue {
    private static final int SHORTEST_HASH = 8;

    private final Screen screen;

    public ApproveDialogue(Screen screen) {
        this.screen = screen;
    }

    /**
     * @param hash a prefix of the hash of the plan that the user reviewed, or ""
     * @param sure whether to skip the prompt
     */
    public int run(String cluster, String hash, boolean sure, Server server) {
        var runs = new Runs(server);
        var reference = runs.find(cluster, "");
        var run = runs.run(reference);
        var plan = plan(run, cluster);
        var part = run.awaitSnapshot().status().map(RunStatus::awaitedPart).orElse("");
        if (!part.isEmpty()) {
            requireYes(part, cluster, sure);
        } else if (!agreed(plan, hash, sure)) {
            throw failure(
                    FailureKind.WAITING_FOR_DECISION,
                    cluster,
                    "the plan was not approved",
                    "the run is still waiting for approval");
        }
        var answer = runs.decisions(reference)
                .approve(new ApproveRequest(plan.hash(), screen.around().who(), part));
        screen.answer(answer, List.of(cluster + ": " + answer.message()));
        return 0;
    }

    /** Confirms one part of an approved plan. The title of the part describes what will start. */
    private void requireYes(String part, String cluster, boolean sure) {
        if (sure) {
            return;
        }
        if (!screen.around().inputIsTerminal()) {
            throw failure(
                    FailureKind.USAGE, cluster, "cannot prompt because standard input is not a terminal", "add -y");
        }
        if (!Question.confirmed(screen.around(), "Start \"" + part + "\"? Only 'yes' is accepted: ", "yes")) {
            throw failure(
                    FailureKind.WAITING_FOR_DECISION,
                    cluster,
                    part + " was not approved",
                    "the run is still waiting for approval");
        }
    }

    private boolean agreed(Plan plan, String hash, boolean sure) {
        if (!hash.isEmpty()) {
            requireSame(plan, hash);
            return true;
        }
        screen.talk().println(String.join("\n", PlanText.lines(plan, screen.ink(), screen.all())));
        if (sure) {
            return true;
        }
        if (!screen.around().inputIsTerminal()) {
            throw failure(
                    FailureKind.USAGE,
                    plan.cluster(),
                    "cannot prompt because standard input is not a terminal",
                    "specify the plan with --plan " + Words.shortHash(plan.hash()) + ", or add -y");
        }
        return ApprovalQuestion.approved(screen.around(), plan.kind(), plan.cluster());
    }

    private static void requireSame(Plan plan, String hash) {
        if (hash.length() < SHORTEST_HASH) {
            throw failure(
                    FailureKind.USAGE,
                    plan.cluster(),
                    "the plan hash must have at least " + SHORTEST_HASH + " characters",
                    "");
        }
        if (!plan.hash().startsWith(hash)) {
            throw failure(
                    FailureKind.REFUSED_BY_GUARD,
                    plan.cluster(),
                    "the pending plan has a different hash, " + Words.shortHash(plan.hash()),
                    "review it: kubeone-client approve " + plan.cluster());
        }
    }

    private static Plan plan(TemporalRun run, String cluster) {
        return run.plan()
                .orElseThrow(() -> failure(
                        FailureKind.WAITING_FOR_DECISION,
                        cluster,
                        "the plan is not ready yet, or no worker returned it",
                        "check the run: kubeone-client status " + cluster));
    }

    private static OperatorException failure(FailureKind kind, String cluster, String why, String next) {
        return new OperatorException(kind, "approve", cluster, why, next);
    }
}
