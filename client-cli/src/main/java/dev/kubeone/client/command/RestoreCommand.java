package dev.kubeone.client.command;

import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description = {
            "Restore a backup, in place or onto new hosts.",
            "Checks the backup, prints its age and what will be lost, and prompts for the cluster name. In place, "
                    + "the current state is backed up first and the etcd data directories are kept. If no control "
                    + "plane of the manifest is a node, the cluster is rebuilt on the manifest's hosts."
        },
        footer = {"", "Example:", "  kubeone-client restore latest -m kubeone.yaml"})
final class RestoreCommand extends ReplaceDataCommand {

    @Parameters(arity = "0..1", defaultValue = "", paramLabel = "BACKUP", description = "Backup name, or latest.")
    private String backup;

    RestoreCommand() {
        super(RunKind.RESTORE);
    }

    @Override
    RunOptions options() {
        return RunOptions.of(new RunKind.RestoreOptions(backup, now()));
    }
}
