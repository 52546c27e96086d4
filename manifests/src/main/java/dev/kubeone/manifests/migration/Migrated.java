package dev.kubeone.manifests.migration;

import dev.kubeone.manifests.yaml.TracedText;
import java.util.List;

/**
 * The result of a migration.
 *
 * @param text the migrated manifest
 * @param notes the changes that were made
 * @param kept whether comments and layout were preserved
 */
public record Migrated(
        TracedText text, ManifestVersion from, ManifestVersion to, List<MigrationNote> notes, boolean kept) {
    public Migrated {
        notes = List.copyOf(notes);
    }
}
