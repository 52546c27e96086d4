package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.ApproveDialogue;
import dev.kubeone.client.server.Purpose;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "approve",
        description = {
            "Approve a pending plan.",
            "Prints the plan and prompts for approval, unless --plan or -y is set. If a control plane "
                    + "host or batch is waiting for separate approval, approves that part."
        },
        footer = {"", "Example:", "  kubeone-client approve prod --plan 1a2b3c4d5e6f"})
final class ApproveCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Mixin
    private ClusterArgument cluster;

    @Mixin
    private OutputOption output;

    @Option(
            names = "--plan",
            defaultValue = "",
            paramLabel = "HASH",
            description = "Approve only the plan whose hash starts with this prefix (at least 8 characters).")
    private String hash;

    @Option(
            names = {"-y", "--auto-approve"},
            description = "Approve without prompting.")
    private boolean sure;

    @Override
    public Integer call() {
        var name = cluster.name();
        try (var server = root.servers().open(root.flags(), Purpose.LOOK)) {
            return new ApproveDialogue(output.screen(root)).run(name, hash, sure, server);
        }
    }
}
