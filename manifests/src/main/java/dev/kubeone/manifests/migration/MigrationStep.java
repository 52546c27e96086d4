package dev.kubeone.manifests.migration;

/** Migrates a manifest from one version to the next. */
interface MigrationStep {
    ManifestVersion from();

    ManifestVersion to();

    /**
     * Converts a {@link #from} manifest to {@link #to}. The caller sets the version and kind. Every value is either
     * migrated or reported in a note.
     *
     * @throws MigrationRefusedException if the manifest requires manual changes
     */
    void migrate(Rewriting manifest);
}
