package dev.kubeone.client.command;

import dev.kubeone.client.backup.BackupImport;
import dev.kubeone.client.backup.ManifestFiles;
import dev.kubeone.client.backup.SnapshotFile;
import dev.kubeone.client.follow.InteractiveRun;
import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.run.BackupRequests;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description = {
            "Restore a backup, in place or onto new hosts.",
            "Checks the backup, prints its age and what will be lost, and prompts for the cluster name. In place, "
                    + "the current state is backed up first and the etcd data directories are kept. If no control "
                    + "plane of the manifest is a node, the cluster is rebuilt on the manifest's hosts."
        },
        footer = {
            "",
            "Examples:",
            "  kubeone-client restore latest -m kubeone.yaml",
            "  kubeone-client restore --file snapshot.db -m kubeone.yaml",
            "  kubeone-client restore --file prod.tar.age --key backup.key -m new-hosts.yaml"
        })
final class RestoreCommand extends OneOffCommand {

    @Parameters(arity = "0..1", paramLabel = "BACKUP", description = "Backup name, or latest.")
    private String backup = "";

    @Option(
            names = "--file",
            paramLabel = "ARCHIVE",
            description =
                    "Archive, or file from etcdctl snapshot save, to restore instead of BACKUP. It is copied into the worker's store first.")
    private String file = "";

    @Mixin
    private BackupKeyOption key;

    private Optional<SnapshotFile> snapshot = Optional.empty();

    RestoreCommand() {
        super(RunKind.RESTORE);
    }

    @Override
    void check() {
        if (backup.isEmpty() == file.isEmpty()) {
            throw FailureKind.USAGE.error(
                    "choose the backup",
                    "",
                    "exactly one of BACKUP and --file is required",
                    "pass latest, a name from kubeone-client backup list, or --file ARCHIVE");
        }
    }

    @Override
    ManifestFile load(ManifestOption option) {
        if (!file.isEmpty()) {
            snapshot = SnapshotFile.verified(console().directory().resolve(file));
        }
        if (!file.isEmpty() && snapshot.isEmpty()) {
            ManifestFiles.extractMissing(
                            key.archive(file), console().directory().resolve(option.file()))
                    .forEach(path -> notice("Extracted " + path + " from " + file));
        }
        var loaded = super.load(option);
        if (!file.isEmpty() && snapshot.isEmpty()) {
            var archived = key.archive(file).backup();
            if (!archived.cluster().equals(loaded.manifest().name())) {
                throw FailureKind.REFUSED_BY_GUARD.error(
                        "restore the archive",
                        file,
                        "it belongs to cluster " + archived.cluster() + ", but the manifest names "
                                + loaded.manifest().name(),
                        "choose an archive of that cluster, or set the manifest's name to " + archived.cluster());
            }
        }
        return loaded;
    }

    @Override
    int carryOut(InteractiveRun run, Screen screen, ManifestFile sealed, Server server) {
        if (!file.isEmpty()) {
            notice("Importing " + file);
            var imports = new BackupImport(server, console());
            snapshot.ifPresentOrElse(
                    found -> imports.run(sealed.manifest().name(), found), () -> imports.run(key.archive(file)));
        }
        if (Backup.isNameOnHost(backup)) {
            notice("Copying " + backup + " from its host");
            new BackupRequests(server)
                    .send(BackupRequest.of(
                            BackupRequest.Action.IMPORT_FROM_HOST, sealed.manifest(), backup, List.of()));
        }
        return super.carryOut(run, screen, sealed, server);
    }

    @Override
    RunOptions options() {
        var name = file.isEmpty()
                ? backup
                : snapshot.map(SnapshotFile::name)
                        .orElseGet(() -> key.archive(file).backup().name());
        return RunOptions.of(new RunKind.RestoreOptions(name, now()));
    }
}
