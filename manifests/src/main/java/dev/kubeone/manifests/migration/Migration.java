package dev.kubeone.manifests.migration;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.yaml.TracedText;
import dev.kubeone.manifests.yaml.YamlDraft;
import dev.kubeone.manifests.yaml.YamlPlace;
import dev.kubeone.manifests.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.List;

/** Migrates a manifest to a newer version, one version at a time. */
public final class Migration {
    private static final List<MigrationStep> STEPS =
            List.of(new UnversionedStep(), new V1alpha1Step(), new V1beta1Step(), new V1beta2Step());

    private Migration() {}

    /**
     * Migrates the text of a manifest. A manifest that already has the target version is unchanged.
     *
     * @throws MigrationRefusedException if the text is not a manifest, is newer than the target, or requires manual
     *     changes
     */
    public static Migrated migrate(String text, ManifestVersion to) {
        TracedText traced = TracedText.of(text);
        ManifestVersion from = FoundVersion.of(draft(traced));
        if (to.isBefore(from)) {
            throw new MigrationRefusedException(new Obstacle(
                    1,
                    1,
                    "apiVersion",
                    "the manifest is " + from.title() + ", which is newer than " + to.title(),
                    "Migration to an older version is not supported"));
        }
        List<MigrationNote> notes = new ArrayList<>();
        boolean kept = true;
        for (MigrationStep step : STEPS) {
            if (!step.from().isBefore(from) && step.from().isBefore(to)) {
                YamlDraft.Result result = run(step, traced, notes);
                traced = result.text();
                kept &= result.kept();
            }
        }
        return new Migrated(traced, from, to, notes, kept);
    }

    private static YamlDraft.Result run(MigrationStep step, TracedText text, List<MigrationNote> notes) {
        Rewriting manifest = new Rewriting(step.from(), text, draft(text));
        step.migrate(manifest);
        version(manifest, step.to());
        notes.addAll(manifest.notes());
        return manifest.draft().result();
    }

    private static void version(Rewriting manifest, ManifestVersion to) {
        YamlPlace version = YamlPlace.of("apiVersion");
        YamlScalar name = YamlScalar.text(to.apiVersion());
        if (manifest.has(version)) {
            manifest.replace(version, "apiVersion", name, "is now " + to.apiVersion());
        } else {
            manifest.changed(version, "is now " + to.apiVersion());
            manifest.draft().insertFirst("kind", YamlScalar.text(FoundVersion.KIND));
            manifest.draft().insertFirst("apiVersion", name);
        }
    }

    private static YamlDraft draft(TracedText text) {
        Diagnostics diagnostics = new Diagnostics();
        return YamlDraft.of(text, diagnostics)
                .orElseThrow(() -> new MigrationRefusedException(
                        diagnostics.problems().stream().map(Obstacle::of).toList()));
    }
}
