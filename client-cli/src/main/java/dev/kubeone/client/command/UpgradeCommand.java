package dev.kubeone.client.command;

import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command of older KubeOne releases. The launcher adds {@code -y}, because they did not prompt. */
@Command(
        name = "upgrade",
        description = "Upgrade a cluster without prompting.",
        footer = {"", "Example:", "  kubeone upgrade -m kubeone.yaml"})
final class UpgradeCommand extends ConvergeCommand {
    @Option(
            names = {"-f", "--force"},
            hidden = true)
    private boolean force;

    UpgradeCommand() {
        super(RunKind.UPGRADE);
    }

    @Override
    void check() {
        super.check();
        if (force) {
            root().console().err().println("warning: --force is not needed: everything that differs is updated");
        }
    }
}
