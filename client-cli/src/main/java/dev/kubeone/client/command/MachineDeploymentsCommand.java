package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.MachinesDialogue;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.model.messages.MachinesRequest.Change;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "machinedeployments",
        description = {
            "List, scale and roll out MachineDeployments.",
            "Changes do not modify the manifest. Each change is recorded as a workflow, with the user who "
                    + "requested it."
        },
        footer = {"", "Example:", "  kubeone-client machinedeployments scale prod pool-a 5"})
final class MachineDeploymentsCommand implements Runnable {
    @ParentCommand
    private RootCommand root;

    @Spec
    private CommandSpec spec;

    /** Positional arguments that identify a MachineDeployment. */
    static final class Which {
        @Parameters(index = "0", paramLabel = "CLUSTER", description = "Cluster name, as set in the manifest.")
        private String cluster;

        @Parameters(index = "1", paramLabel = "NAME", description = "MachineDeployment name.")
        private String name;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "missing subcommand: expected one of list, scale, rollout, pause, resume");
    }

    @Command(
            name = "list",
            description = "List MachineDeployments and their rollout progress.",
            footer = {"", "Example:", "  kubeone-client machinedeployments list prod"})
    int list(@Mixin ClusterArgument cluster, @Mixin OutputOption output) {
        try (var server = root.connect(Purpose.LOOK)) {
            return new MachinesDialogue(output.screen(root), cluster.name(), root::withSudoPassword)
                    .deployments(server);
        }
    }

    @Command(
            name = "scale",
            description = "Set the number of replicas of a MachineDeployment.",
            footer = {"", "Example:", "  kubeone-client machinedeployments scale prod pool-a 5"})
    int scale(
            @Mixin Which which,
            @Parameters(index = "2", paramLabel = "REPLICAS", description = "Desired number of machines.") int replicas,
            @Mixin OutputOption output) {
        if (replicas < 0) {
            throw new ParameterException(spec.commandLine(), "REPLICAS must be 0 or greater");
        }
        return change(which, Change.SCALE, replicas, output);
    }

    @Command(
            name = "rollout",
            description = "Replace all machines of a MachineDeployment.",
            footer = {"", "Example:", "  kubeone-client machinedeployments rollout prod pool-a"})
    int rollout(@Mixin Which which, @Mixin OutputOption output) {
        return change(which, Change.ROLLOUT, 0, output);
    }

    @Command(
            name = "pause",
            description = "Stop a MachineDeployment from creating or replacing machines.",
            footer = {"", "Example:", "  kubeone-client machinedeployments pause prod pool-a"})
    int pause(@Mixin Which which, @Mixin OutputOption output) {
        return change(which, Change.PAUSE, 0, output);
    }

    @Command(
            name = "resume",
            description = "Resume a paused MachineDeployment.",
            footer = {"", "Example:", "  kubeone-client machinedeployments resume prod pool-a"})
    int resume(@Mixin Which which, @Mixin OutputOption output) {
        return change(which, Change.RESUME, 0, output);
    }

    private int change(Which which, Change change, int replicas, OutputOption output) {
        try (var server = root.connect(Purpose.WORK)) {
            return new MachinesDialogue(output.screen(root), ClusterName.checked(which.cluster), root::withSudoPassword)
                    .change(server, change, which.name, replicas);
        }
    }
}
