package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.MachinesDialogue;
import dev.kubeone.client.server.Purpose;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "machines",
        description = "Inspect the machines created by MachineDeployments.",
        footer = {"", "Example:", "  kubeone-client machines list prod"})
final class MachinesCommand implements Runnable {
    @ParentCommand
    private RootCommand root;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: expected list");
    }

    @Command(
            name = "list",
            description = "List machines with their nodes and any problems.",
            footer = {"", "Example:", "  kubeone-client machines list prod"})
    int list(@Mixin ClusterArgument cluster, @Mixin OutputOption output) {
        try (var server = root.connect(Purpose.LOOK)) {
            return new MachinesDialogue(output.screen(root), cluster.name(), root::withSudoPassword).machines(server);
        }
    }
}
