package dev.kubeone.client.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.UserDirectory;
import dev.kubeone.model.backup.BackupKeyOffer;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.sealing.age.AgeKey;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file with the operator's private keys, in the format of age-keygen. It never leaves this machine.
 *
 * @param named whether the operator chose the path
 */
public record BackupKeyFile(Path path, boolean named) {

    private static final int LARGEST = 64 * 1024;

    /** @param flag the value of {@code --key}, or "" */
    public static BackupKeyFile of(ConsoleContext console, String flag) {
        var named = flag.isEmpty() ? console.environment("KUBEONE_BACKUP_KEY") : flag;
        return named.isEmpty()
                ? new BackupKeyFile(UserDirectory.config(console).resolve("backup.key"), false)
                : new BackupKeyFile(console.directory().resolve(named), true);
    }

    /** @throws OperatorException of kind CREDENTIALS if the file is unreadable or has no key */
    public List<AgeKey> keys() {
        try (var file = Files.newInputStream(path)) {
            var keys = AgeKey.parse(new String(file.readNBytes(LARGEST), US_ASCII));
            if (keys.isEmpty()) {
                throw unusable("it has no valid line that starts with AGE-SECRET-KEY-1", null);
            }
            return keys;
        } catch (IOException e) {
            throw unusable(FileFault.why(e), e);
        }
    }

    /** Adds the public keys to a run's options, in case the cluster has none. The default file is generated if it is missing. */
    public RunOptions offeredIn(RunOptions options, Stream<KubeOneCluster> manifests) {
        if (manifests.noneMatch(manifest -> manifest.backupRecipients().isEmpty())) {
            return options;
        }
        generateIfMissing();
        return options.and(new BackupKeyOffer(recipients()));
    }

    public List<String> recipients() {
        return keys().stream().map(AgeKey::recipient).toList();
    }

    /** Returns what the operator must know once a cluster's backups depend on this file. */
    public String reminder() {
        return "Backups are encrypted for the key " + path
                + ". Keep a copy away from this machine: if the worker is lost, only this key can decrypt them.";
    }

    /** Generates the default file if it does not exist, and returns whether it did. A key is never overwritten. */
    public boolean generateIfMissing() {
        if (named || Files.exists(path)) {
            return false;
        }
        UserDirectory.made(Objects.requireNonNull(path.getParent(), "the default key file is in a directory"));
        try {
            // With a link, a command that runs at the same time finds the whole key or none. A temporary file has mode
            // 0600.
            var draft = Files.createTempFile(path.getParent(), ".", ".key");
            try {
                Files.writeString(draft, AgeKey.generate().file(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
                Files.createLink(path, draft);
            } finally {
                Files.delete(draft);
            }
            return true;
        } catch (FileAlreadyExistsException byAnotherCommand) {
            return false;
        } catch (IOException e) {
            throw FailureKind.USAGE.error(
                    "create the backup key",
                    path.toString(),
                    FileFault.why(e),
                    "generate one with age-keygen, and list its public key under backupRecipients in the manifest",
                    e);
        }
    }

    private OperatorException unusable(String why, @Nullable IOException cause) {
        return FailureKind.CREDENTIALS.error(
                "read the backup key",
                path.toString(),
                why,
                "set --key or KUBEONE_BACKUP_KEY to the key file that you kept",
                cause);
    }
}
