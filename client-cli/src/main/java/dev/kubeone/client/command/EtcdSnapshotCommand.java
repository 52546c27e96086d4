package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.BackupDialogue;
import dev.kubeone.client.dialogue.Screen;
import dev.kubeone.client.output.OutputFormat;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "snapshot",
        description = {
            "Save an etcd snapshot to a file on this machine.",
            "The file is not encrypted and contains all Secrets, but not the CAs that a rebuild needs; see backup "
                    + "create. Requires the admin role."
        },
        footer = {"", "Example:", "  kubeone-client etcd snapshot etcd.db -m kubeone.yaml"})
final class EtcdSnapshotCommand implements Callable<Integer> {

    @ParentCommand
    private EtcdCommand parent;

    @Parameters(paramLabel = "FILE", description = "File to write with mode 0600, or - for standard output.")
    private String file;

    @Mixin
    private BackupTarget target;

    @Mixin
    private HostKeysOption hostKeys;

    @Override
    public Integer call() {
        var root = parent.root();
        var screen = new Screen(root.console(), root.ink(), OutputFormat.text);
        return target.withManifest(
                root, "", hostKeys, (manifest, server) -> new BackupDialogue(screen, server).snapshot(manifest, file));
    }
}
