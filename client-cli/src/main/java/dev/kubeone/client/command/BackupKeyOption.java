package dev.kubeone.client.command;

import dev.kubeone.client.backup.ArchiveFile;
import dev.kubeone.client.backup.BackupKeyFile;
import picocli.CommandLine.Option;

/** The flag that selects the operator's backup key. */
final class BackupKeyOption extends CommandPart {

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Backup key, as written by age-keygen. Default: KUBEONE_BACKUP_KEY, or "
                    + "~/.config/kubeone/backup.key.")
    private String file = "";

    BackupKeyFile key() {
        return BackupKeyFile.of(console(), file);
    }

    ArchiveFile archive(String archive) {
        return new ArchiveFile(console().directory().resolve(archive), key());
    }
}
