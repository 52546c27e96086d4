package dev.kubeone.client.command;

import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A command of older KubeOne releases. The launcher adds {@code -y}, because they did not prompt. */
abstract class OlderCommand extends ConvergeCommand {
    @Option(
            names = {"-f", "--force"},
            hidden = true)
    private boolean force;

    OlderCommand(RunKind kind) {
        super(kind);
    }

    @Override
    void check() {
        super.check();
        if (force) {
            warn("--force is not needed: everything that differs is updated");
        }
    }

    @Command(
            name = "install",
            description = "Install a cluster without prompting.",
            footer = {"", "Example:", "  kubeone install -m kubeone.yaml"})
    static final class Install extends OlderCommand {
        Install() {
            super(RunKind.INSTALL);
        }
    }

    @Command(
            name = "upgrade",
            description = "Upgrade a cluster without prompting.",
            footer = {"", "Example:", "  kubeone upgrade -m kubeone.yaml"})
    static final class Upgrade extends OlderCommand {
        Upgrade() {
            super(RunKind.UPGRADE);
        }
    }
}
