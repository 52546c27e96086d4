package dev.kubeone.steps.snapshots;

import dev.kubeone.model.backup.Backup;
import java.util.Map;
import java.util.Optional;

/**
 * Everything in a backup except the snapshot. A bare snapshot has no manifest and no files.
 *
 * @param manifest the manifest as YAML with its inline secrets decrypted, or ""
 * @param files contents by absolute host path, such as /etc/kubernetes/pki/ca.key, or by their path relative to the manifest
 */
public record BackupContents(Backup backup, String manifest, Map<String, byte[]> files) {

    public BackupContents {
        files = Map.copyOf(files);
    }

    public Optional<byte[]> file(String path) {
        return Optional.ofNullable(files.get(path));
    }

    @Override
    public String toString() {
        return "the contents of backup " + backup.name();
    }
}
