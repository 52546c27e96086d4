package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.SignDialogue;
import dev.kubeone.client.server.Purpose;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Signs schedules and open runs that have no valid signature. */
@Command(
        name = "sign",
        description = {
            "Sign schedules and open runs that workers reject as unsigned.",
            "Prints each one and prompts for approval. Any client of the Temporal server can create an "
                    + "unsigned request, so sign only what you recognize. Signing a run requires the role "
                    + "kubeone:admin and retries its rejected steps. Exits with 24 if you decline, or 15 if the "
                    + "worker rejects your key for a run."
        },
        footer = {"", "Example:", "  kubeone-client sign --dry-run --show-manifest"})
final class SignCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = "",
            paramLabel = "CLUSTER",
            description = "Sign only this cluster's schedule and run.")
    private String cluster;

    @Option(
            names = {"-y", "--auto-approve"},
            description = "Sign without prompting.")
    private boolean approved;

    @Option(names = "--dry-run", description = "Show what would be signed, and sign nothing.")
    private boolean dryRun;

    @Option(names = "--show-manifest", description = "Print each manifest in full, with secrets masked.")
    private boolean showManifest;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        var name = cluster.isEmpty() ? "" : ClusterName.checked(cluster);
        try (var server = root.servers().open(root.flags(), Purpose.LOOK)) {
            var dialogue = new SignDialogue(output.screen(root), server, name, showManifest);
            return dryRun ? dialogue.show() : dialogue.sign(approved);
        }
    }
}
