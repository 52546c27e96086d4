package dev.kubeone.client.command;

import dev.kubeone.client.backup.BackupDownload;
import dev.kubeone.client.backup.BackupImport;
import dev.kubeone.client.backup.Backups;
import dev.kubeone.client.run.BackupRequests;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.terminal.Question;
import dev.kubeone.client.text.BackupText;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.BackupRequest.Action;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.workflows.backup.BackupArchive;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        subcommands = BackupScheduleCommand.class,
        description = {
            "Create and manage encrypted backups.",
            "A backup contains an etcd snapshot, the CAs, the service account keys, the encryption configuration "
                    + "and the manifest with its files. The archive and your key rebuild the cluster on new hosts."
        },
        footer = {"", "Example:", "  kubeone-client backup create -m kubeone.yaml --verify"})
final class BackupCommand extends GroupCommand {

    private static final String NAME = "Backup name, or latest.";

    @Command(
            name = "create",
            description = {
                "Back up a cluster to the worker's store.",
                "Works during a run and while the API is down. The first backup of a cluster generates your key, "
                        + "unless it exists or --recipient is set."
            },
            footer = {"", "Example:", "  kubeone-client backup create -m kubeone.yaml --verify"})
    int create(
            @Option(names = "--verify", description = "Also restore the backup into a scratch etcd.") boolean verify,
            @Mixin BackupTarget.OrArgument target,
            @Mixin HostKeysOption hostKeys,
            @Mixin BackupKeyOption key,
            @Mixin RecipientsOption recipients,
            @Mixin OutputOption output) {
        var given = recipients.checked();
        return target.withManifest(hostKeys, (manifest, server) -> {
            new Backups(server).ensureRecipients(manifest, given, key.key(), this::notice);
            output.screen().say("Backing up " + manifest.name() + "…");
            var created = new BackupRequests(server)
                    .send(new BackupRequest(
                            Action.CREATE, manifest.name(), "", manifest, List.of(), "", target.files()));
            var backup = created.backup();
            output.screen()
                    .say("Created backup " + backup.name() + " (revision " + backup.revision() + ", "
                            + BackupText.size(backup.bytes()) + "): " + created.detail());
            return verify ? verified(manifest, backup, server, output) : answer(output, created, "location");
        });
    }

    @Command(
            name = "list",
            description = "List the backups of a cluster, and the snapshots on its control planes.",
            footer = {"", "Example:", "  kubeone-client backup list prod"})
    int list(@Mixin BackupTarget.OrArgument target, @Mixin OutputOption output) {

        return target.with(true, (cluster, manifest, server) -> {
            var requests = new BackupRequests(server);
            var found = requests.list(cluster);
            var onHosts =
                    requests.send(new BackupRequest(Action.LIST_ON_HOSTS, cluster, "", manifest, List.of(), "", null));
            onHosts.detail().lines().forEach(this::warn);
            found.backups().stream()
                    .filter(Backup::onlyForWorker)
                    .forEach(backup -> warn("only the worker's key can decrypt " + backup.name()));
            return output.answer(
                    new TreeMap<>(Map.of(
                            "backups",
                            found.backups(),
                            "hostSnapshots",
                            onHosts.backups(),
                            "recipients",
                            found.recipients())),
                    BackupText.list(
                            cluster, found, onHosts.backups(), console().clock().millis()));
        });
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
                hostKeys,
                (manifest, server) ->
                        verified(manifest, new Backups(server).find(manifest.name(), backup), server, output));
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
        return target.withName((cluster, server) -> {
            var found = new Backups(server).archive(cluster, backup);
            var named = file.isEmpty() ? cluster + "-" + found.name() + BackupArchive.EXTENSION : file;
            var to = new BackupDownload.Target(console(), named);
            new BackupDownload(new BackupRequests(server)).backup(found, to);
            var hint = "To check it with your key: kubeone-client backup inspect " + named;
            return to.standardOutput()
                    ? 0
                    : answer(output, BackupAnswer.of(found, named), "file", "Saved " + named + ". " + hint);
        });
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
        var archive = key.archive(file);
        if (manifest) {
            console().out().print(archive.manifest());
        } else {
            var backup = archive.check();
            var lines = new ArrayList<>(BackupText.details(backup));
            lines.add("The archive is intact.");
            output.screen().answer(backup, lines);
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
        var archive = key.archive(file);
        // Reports a wrong key before a local server is started.
        var cluster = archive.backup().cluster();
        try (var server = connect(Purpose.WORK)) {
            var workers = server.at(site == null ? new Runs(server).siteOf(cluster) : site);
            var imported = new BackupImport(workers, console()).run(archive);
            return answer(
                    output,
                    imported,
                    "location",
                    "Imported backup " + imported.backup().name() + " of " + cluster + ": " + imported.detail());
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
        return target.withName((cluster, server) -> {
            var name = new Backups(server).find(cluster, backup).name();
            if (!confirmed && !console().inputIsTerminal()) {
                throw FailureKind.USAGE.error(
                        "delete the backup",
                        cluster,
                        "standard input is not a terminal, so the deletion cannot be confirmed",
                        "add --auto-approve");
            }
            if (!confirmed
                    && !Question.confirmed(
                            console(), "Delete backup " + name + " of " + cluster + "? Type yes: ", "yes")) {
                output.screen().say("Nothing was deleted.");
                return FailureKind.CANCELLED.exitCode();
            }
            var deleted = new BackupRequests(server).send(BackupRequest.of(Action.DELETE, cluster, name, List.of()));
            return answer(output, deleted, "location", "Deleted backup " + name + " of " + cluster + ".");
        });
    }

    private static int verified(KubeOneCluster manifest, Backup backup, Server server, OutputOption output) {
        output.screen().say("Verifying " + backup.name() + "…");
        var verified =
                new BackupRequests(server).send(BackupRequest.of(Action.VERIFY, manifest, backup.name(), List.of()));
        return answer(output, verified, "verification", "Verified " + backup.name() + ": " + verified.detail());
    }

    /** @param detail the field name of the answer's detail in JSON and YAML */
    private static int answer(OutputOption output, BackupAnswer answer, String detail, String... lines) {
        return output.answer(new TreeMap<>(Map.of("backup", answer.backup(), detail, answer.detail())), List.of(lines));
    }
}
