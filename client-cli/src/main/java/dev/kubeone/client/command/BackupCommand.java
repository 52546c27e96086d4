package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.BackupDialogue;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.text.BackupText;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "backup",
        subcommands = BackupScheduleCommand.class,
        description = {
            "Create and manage encrypted backups.",
            "A backup contains an etcd snapshot, the CAs, the service account keys, the encryption configuration "
                    + "and the manifest with its files. The archive and your key rebuild the cluster on new hosts."
        },
        footer = {"", "Example:", "  kubeone-client backup create -m kubeone.yaml --verify"})
final class BackupCommand implements Runnable {

    static final String CLUSTER = "Cluster name, instead of a manifest.";
    private static final String NAME = "Backup name, or latest.";

    @ParentCommand
    private RootCommand root;

    @Spec
    private CommandSpec spec;

    RootCommand root() {
        return root;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "missing subcommand: expected one of create, list, verify, download, inspect, import, delete, schedule");
    }

    @Command(
            name = "create",
            description = {
                "Back up a cluster to the worker's store.",
                "Works during a run and while the API is down. The first backup of a cluster generates your key, "
                        + "unless it exists or --recipient is set."
            },
            footer = {"", "Example:", "  kubeone-client backup create -m kubeone.yaml --verify"})
    int create(
            @Parameters(arity = "0..1", defaultValue = "", paramLabel = "CLUSTER", description = CLUSTER)
                    String cluster,
            @Option(names = "--verify", description = "Also restore the backup into a scratch etcd.") boolean verify,
            @Mixin BackupTarget target,
            @Mixin HostKeysOption hostKeys,
            @Mixin BackupKeyOption key,
            @Mixin RecipientsOption recipients,
            @Mixin OutputOption output) {
        var given = recipients.checked();
        return target.withManifest(root, cluster, hostKeys, (manifest, server) -> {
            var dialogue = new BackupDialogue(output.screen(root), server);
            dialogue.ensureRecipients(manifest, given, key.key(root.console()));
            return dialogue.create(manifest, target.files(), verify);
        });
    }

    @Command(
            name = "list",
            description = "List the backups of a cluster, and the snapshots on its control planes.",
            footer = {"", "Example:", "  kubeone-client backup list prod"})
    int list(
            @Parameters(arity = "0..1", defaultValue = "", paramLabel = "CLUSTER", description = CLUSTER)
                    String cluster,
            @Mixin BackupTarget target,
            @Mixin OutputOption output) {
        return target.withOptionalManifest(
                root,
                cluster,
                (name, manifest, server) -> new BackupDialogue(output.screen(root), server).list(name, manifest));
    }

    @Command(
            name = "verify",
            description = {
                "Restore a backup into a scratch etcd and compare it.",
                "The scratch etcd runs on a control plane, isolated from the cluster. Exits with 21 if the backup is "
                        + "damaged."
            },
            footer = {"", "Example:", "  kubeone-client backup verify latest -m kubeone.yaml"})
    int verify(
            @Parameters(arity = "0..1", defaultValue = "latest", paramLabel = "BACKUP", description = NAME)
                    String backup,
            @Mixin BackupTarget target,
            @Mixin HostKeysOption hostKeys,
            @Mixin OutputOption output) {
        return target.withManifest(
                root,
                "",
                hostKeys,
                (manifest, server) -> new BackupDialogue(output.screen(root), server).verify(manifest, backup));
    }

    @Command(
            name = "download",
            description = {
                "Save a backup's encrypted archive on this machine.",
                "latest selects the newest full backup. Requires the admin role."
            },
            footer = {"", "Example:", "  kubeone-client backup download latest prod.tar.age --cluster prod"})
    int download(
            @Parameters(index = "0", arity = "0..1", defaultValue = "latest", paramLabel = "BACKUP", description = NAME)
                    String backup,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            defaultValue = "",
                            paramLabel = "FILE",
                            description = "File to write, or - for standard output. Default: CLUSTER-BACKUP.tar.age.")
                    String file,
            @Mixin BackupTarget target,
            @Mixin OutputOption output) {
        return target.withName(
                root,
                "",
                (name, server) -> new BackupDialogue(output.screen(root), server).download(name, backup, file));
    }

    @Command(
            name = "inspect",
            description = {"Check an archive file with your key, or print its manifest.", "Needs no server or worker."},
            footer = {
                "",
                "Examples:",
                "  kubeone-client backup inspect prod.tar.age --key backup.key",
                "  kubeone-client backup inspect prod.tar.age --print-manifest > kubeone.yaml"
            })
    int inspect(
            @Parameters(paramLabel = "FILE", description = "Archive file.") String file,
            @Option(names = "--print-manifest", description = "Print only the manifest, including its inline secrets.")
                    boolean manifest,
            @Mixin BackupKeyOption key,
            @Mixin OutputOption output) {
        var archive = key.archive(file, root.console());
        if (manifest) {
            root.console().out().print(archive.manifest());
        } else {
            var backup = archive.check();
            var lines = new ArrayList<>(BackupText.details(backup));
            lines.add("The archive is intact.");
            output.screen(root).answer(backup, lines);
        }
        return 0;
    }

    @Command(
            name = "import",
            description = {
                "Copy an archive file into the worker's store.",
                "Use this to restore with a new worker. Your key stays on this machine. Requires the admin role."
            },
            footer = {"", "Example:", "  kubeone-client backup import prod.tar.age --key backup.key"})
    int importFile(
            @Parameters(paramLabel = "FILE", description = "Archive file.") String file,
            @Mixin BackupKeyOption key,
            @Option(
                            names = "--site",
                            paramLabel = "NAME",
                            description =
                                    "Site whose store gets the backup. Default: that of the cluster's latest run.")
                    @Nullable
                    String site,
            @Mixin OutputOption output) {
        var archive = key.archive(file, root.console());
        // Reports a wrong key before a local server is started.
        var cluster = archive.backup().cluster();
        try (var server = root.connect(Purpose.WORK)) {
            var workers = server.at(site == null ? new Runs(server).siteOf(cluster) : site);
            return new BackupDialogue(output.screen(root), workers).importFile(archive);
        }
    }

    @Command(
            name = "delete",
            description = {"Delete a backup from the store.", "Requires the admin role."},
            footer = {"", "Example:", "  kubeone-client backup delete 20261123T063000Z-1a2b3c4d --cluster prod"})
    int delete(
            @Parameters(paramLabel = "BACKUP", description = NAME) String backup,
            @Option(
                            names = {"-y", "--auto-approve"},
                            description = "Delete without prompting.")
                    boolean confirmed,
            @Mixin BackupTarget target,
            @Mixin OutputOption output) {
        return target.withName(
                root,
                "",
                (name, server) -> new BackupDialogue(output.screen(root), server).delete(name, backup, confirmed));
    }
}
