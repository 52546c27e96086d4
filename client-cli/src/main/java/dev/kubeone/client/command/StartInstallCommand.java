package dev.kubeone.client.command;

import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;

@Command(
        name = "start-install",
        description = {
            "Install a cluster or complete an interrupted install.",
            "Prints the plan, prompts for approval, and watches the run. Ctrl-C detaches without stopping "
                    + "the run. Does nothing if the cluster already matches the manifest."
        },
        footer = {"", "Example:", "  kubeone-client start-install -m kubeone.yaml"})
final class StartInstallCommand extends StartRunCommand {
    StartInstallCommand() {
        super(RunKind.INSTALL);
    }
}
