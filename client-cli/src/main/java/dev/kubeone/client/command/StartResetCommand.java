package dev.kubeone.client.command;

import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "start-reset",
        description = {
            "Destroy a cluster and reset its hosts.",
            "Prints what will be destroyed, prompts for the cluster name, and watches the run. Works on "
                    + "partially installed clusters and without the Kubernetes API. Unreachable hosts are reported "
                    + "and skipped; run the command again to reset them.",
            "Any other active run, except a reset that is making progress, is canceled first, after "
                    + "confirmation or immediately with -y. Does nothing if the hosts are already reset."
        },
        footer = {"", "Example:", "  kubeone-client start-reset -m kubeone.yaml --remove-binaries"})
final class StartResetCommand extends StartRunCommand {
    @Option(
            names = "--remove-binaries",
            description = "Also remove the Kubernetes and containerd packages or binaries, repositories and package "
                    + "holds.")
    private boolean removeBinaries;

    @Option(
            names = "--keep-machines",
            description = "Keep the machines of MachineDeployments at the provider instead of deleting them first.")
    private boolean keepMachines;

    @Option(names = "--destroy-workers", description = "With =false, the same as --keep-machines.")
    private Optional<Boolean> destroyWorkers = Optional.empty();

    @Option(
            names = "--remove-volumes",
            description = "First delete dynamically provisioned volumes with the reclaim policy Delete, including "
                    + "their data, claims and pods.")
    private boolean removeVolumes;

    @Option(
            names = "--remove-lb-services",
            description = "First delete Services of type LoadBalancer and their load balancers.")
    private boolean removeLbServices;

    @Option(names = "--destroy-control-plane", hidden = true)
    private boolean destroyControlPlane;

    @Option(names = "--destroy-control-plane-load-balancer", hidden = true)
    private boolean destroyLoadBalancer;

    @Mixin
    private AcceptLossOption losses;

    StartResetCommand() {
        super(RunKind.RESET);
    }

    @Override
    void check() {
        if (destroyControlPlane || destroyLoadBalancer) {
            throw Unsupported.of(
                    "delete the control plane at the provider",
                    destroyControlPlane ? "--destroy-control-plane" : "--destroy-control-plane-load-balancer",
                    "omit the flag, and afterward delete the machines and the load balancer at the provider");
        }
    }

    @Override
    RunOptions options() {
        var keep = keepMachines || !destroyWorkers.orElse(true);
        return losses.addTo(
                RunOptions.of(new RunKind.ResetOptions(removeBinaries, keep, removeVolumes, removeLbServices)));
    }
}
