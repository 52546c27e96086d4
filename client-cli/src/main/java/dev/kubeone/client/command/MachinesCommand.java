package dev.kubeone.client.command;

import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.text.Table;
import dev.kubeone.model.messages.MachinesRequest.Change;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "machines",
        description = "Inspect the machines created by MachineDeployments.",
        footer = {"", "Example:", "  kubeone-client machines list prod"})
final class MachinesCommand extends GroupCommand {

    @Command(
            name = "list",
            description = "List machines with their nodes and any problems.",
            footer = {"", "Example:", "  kubeone-client machines list prod"})
    int list(@Mixin ClusterArgument cluster, @Mixin OutputOption output) {
        var deployments = MachineDeploymentsCommand.request(this, Purpose.LOOK, cluster.name(), Change.NONE, "", 0);
        var table = new Table("NAME", "MACHINEDEPLOYMENT", "KUBELET", "NODE", "STATE");
        deployments.forEach(deployment -> deployment
                .machines()
                .forEach(each -> table.row(each.name(), deployment.name(), each.kubelet(), each.node(), each.state())));
        return output.answer(deployments, deployments.isEmpty() ? MachineDeploymentsCommand.NONE : table.lines());
    }
}
