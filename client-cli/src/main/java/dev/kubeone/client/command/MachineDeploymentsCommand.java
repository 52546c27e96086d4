package dev.kubeone.client.command;

import dev.kubeone.client.run.MachineRequests;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.text.Table;
import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest.Change;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "machinedeployments",
        description = {
            "List, scale and roll out MachineDeployments.",
            "Changes do not modify the manifest. Each change is recorded as a workflow, with the user who "
                    + "requested it."
        },
        footer = {"", "Example:", "  kubeone-client machinedeployments scale prod pool-a 5"})
final class MachineDeploymentsCommand extends GroupCommand {
    static final List<String> NONE = List.of("The cluster has no MachineDeployments.");

    /** Positional arguments that identify a MachineDeployment. */
    static final class Which {
        @Parameters(index = "0", paramLabel = "CLUSTER", description = "Cluster name, as set in the manifest.")
        private String cluster;

        @Parameters(index = "1", paramLabel = "NAME", description = "MachineDeployment name.")
        private String name;
    }

    @Command(
            name = "list",
            description = "List MachineDeployments and their rollout progress.",
            footer = {"", "Example:", "  kubeone-client machinedeployments list prod"})
    int list(@Mixin ClusterArgument cluster, @Mixin OutputOption output) {
        return show(request(this, Purpose.LOOK, cluster.name(), Change.NONE, "", 0), output);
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
            throw invalid("REPLICAS must be 0 or greater");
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
        var deployments = request(this, Purpose.WORK, ClusterName.checked(which.cluster), change, which.name, replicas);
        if (change == Change.SCALE) {
            notice(
                    "The next apply restores the replica count from the manifest. Update dynamicWorkers[].replicas too.");
        }
        return show(deployments, output);
    }

    /** Changes one MachineDeployment, and returns all of them. */
    static List<MachinesAnswer.Deployment> request(
            CommandPart command, Purpose purpose, String cluster, Change change, String name, int replicas) {
        try (var server = command.connect(purpose)) {
            return new MachineRequests(server, command.root()::withSudoPassword)
                    .ask(cluster, change, name, replicas)
                    .machineDeployments();
        }
    }

    private static int show(List<MachinesAnswer.Deployment> deployments, OutputOption output) {
        var table = new Table("NAME", "MACHINES", "KUBELET", "STATE");
        for (var each : deployments) {
            var rollout = each.unfinished().isEmpty() ? "rolled out" : each.unfinished();
            table.row(
                    each.name(),
                    String.valueOf(each.replicas()),
                    each.kubelet(),
                    (each.paused() ? "paused; " : "") + rollout);
        }
        return output.answer(deployments, deployments.isEmpty() ? NONE : table.lines());
    }
}
