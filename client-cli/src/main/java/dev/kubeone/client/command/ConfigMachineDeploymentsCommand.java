package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.MachineDeploymentsDialogue;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "machinedeployments",
        description = {
            "Print dynamicWorkers as MachineDeployment objects.",
            "Prints one cluster.k8s.io/v1alpha1 object per worker set, for review or for kubectl apply; "
                    + "runs apply them automatically. Masked secrets and unresolved references are listed on "
                    + "standard error and must be filled in manually. The text format is YAML. Does not contact any "
                    + "host or cluster."
        },
        footer = {"", "Example:", "  kubeone-client config machinedeployments -m kubeone.yaml -t . >machines.yaml"})
final class ConfigMachineDeploymentsCommand implements Callable<Integer> {
    @ParentCommand
    private ConfigCommand config;

    @Mixin
    private ManifestOption manifest;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        var root = config.root();
        return new MachineDeploymentsDialogue(output.screen(root)).run(manifest.read(root.around()));
    }
}
