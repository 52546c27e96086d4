package dev.kubeone.client.command;

import dev.kubeone.client.follow.InteractiveRun;
import dev.kubeone.client.follow.ReconcileRounds;
import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "reconcile",
        description = {
            "Repair drift between a running cluster and its manifest.",
            "Prints the drift and the plan, prompts for approval, and watches the run. Reports any drift "
                    + "that remains and exits with 25. To reconcile periodically, see schedule --help."
        },
        footer = {"", "Example:", "  kubeone-client reconcile -m kubeone.yaml --fix labels,addons"})
final class ReconcileCommand extends StartRunCommand {
    @Mixin
    private FixOption fix;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            description = "Repeat at this interval until Ctrl-C, printing one line per run. Requires -y. Use this if "
                    + "the server does not support schedules.")
    private String every = "";

    @Mixin
    private AcceptLossOption losses;

    ReconcileCommand() {
        super(RunKind.RECONCILE);
    }

    @Override
    RunOptions options() {
        return losses.addTo(RunOptions.of(new RunKind.ReconcileOptions(fix.kinds("all"))));
    }

    @Override
    void check() {
        if (!every.isEmpty()) {
            DurationOptions.round("--every", every);
            if (!approved()) {
                throw FailureKind.USAGE.error("read --every", "", "repeated runs cannot prompt for approval", "add -y");
            }
        }
    }

    @Override
    int carryOut(InteractiveRun run, Screen screen, ManifestFile sealed, Server server) {
        return every.isEmpty()
                ? super.carryOut(run, screen, sealed, server)
                : new ReconcileRounds(screen, server, DurationOptions.round("--every", every), options())
                        .untilInterrupted(sealed);
    }
}
