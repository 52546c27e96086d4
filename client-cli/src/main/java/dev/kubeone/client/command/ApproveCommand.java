package dev.kubeone.client.command;

import dev.kubeone.client.follow.ApprovalQuestion;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.TemporalRun;
import dev.kubeone.client.run.Words;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.terminal.Question;
import dev.kubeone.client.text.PlanText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.run.RunStatus;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "approve",
        description = {
            "Approve a pending plan.",
            "Prints the plan and prompts for approval, unless --plan or -y is set. If a control plane "
                    + "host or batch is waiting for separate approval, approves that part."
        },
        footer = {"", "Example:", "  kubeone-client approve prod --plan 1a2b3c4d5e6f"})
final class ApproveCommand extends Subcommand {
    private static final int SHORTEST_HASH = 8;

    @Mixin
    private ClusterArgument cluster;

    @Mixin
    private OutputOption output;

    @Option(
            names = "--plan",
            paramLabel = "HASH",
            description = "Approve only the plan whose hash starts with this prefix (at least 8 characters).")
    private String hash = "";

    @Option(
            names = {"-y", "--auto-approve"},
            description = "Approve without prompting.")
    private boolean sure;

    @Override
    public Integer call() {
        var name = cluster.name();
        try (var server = connect(Purpose.LOOK)) {
            return approve(name, server);
        }
    }

    private int approve(String cluster, Server server) {
        var runs = new Runs(server);
        var reference = runs.find(cluster, "");
        var run = runs.run(reference);
        var plan = plan(run, cluster);
        var part = run.awaitSnapshot().status().map(RunStatus::awaitedPart).orElse("");
        if (!part.isEmpty()) {
            requireYes(part, cluster);
        } else if (!agreed(plan)) {
            throw failure(
                    FailureKind.WAITING_FOR_DECISION,
                    cluster,
                    "the plan was not approved",
                    "the run is still waiting for approval");
        }
        var answer = runs.decisions(reference)
                .approve(new ApproveRequest(plan.hash(), console().who(), part));
        return output.answer(answer, List.of(cluster + ": " + answer.message()));
    }

    /** Confirms one part of an approved plan. The title of the part describes what will start. */
    private void requireYes(String part, String cluster) {
        if (sure) {
            return;
        }
        if (!console().inputIsTerminal()) {
            throw failure(
                    FailureKind.USAGE, cluster, "cannot prompt because standard input is not a terminal", "add -y");
        }
        if (!Question.confirmed(console(), "Start \"" + part + "\"? Only 'yes' is accepted: ", "yes")) {
            throw failure(
                    FailureKind.WAITING_FOR_DECISION,
                    cluster,
                    part + " was not approved",
                    "the run is still waiting for approval");
        }
    }

    private boolean agreed(Plan plan) {
        if (!hash.isEmpty()) {
            requireSame(plan);
            return true;
        }
        output.screen()
                .talk()
                .println(String.join(
                        "\n",
                        PlanText.lines(
                                plan, output.screen().ink(), output.screen().all())));
        if (sure) {
            return true;
        }
        if (!console().inputIsTerminal()) {
            throw failure(
                    FailureKind.USAGE,
                    plan.cluster(),
                    "cannot prompt because standard input is not a terminal",
                    "specify the plan with --plan " + Words.shortHash(plan.hash()) + ", or add -y");
        }
        return ApprovalQuestion.approved(console(), plan.kind(), plan.cluster());
    }

    private void requireSame(Plan plan) {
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
        return kind.error("approve", cluster, why, next);
    }
}
