package dev.kubeone.manifests.reading;

import dev.kubeone.manifests.migration.Migrated;
import dev.kubeone.manifests.migration.MigrationNote;
import dev.kubeone.manifests.migration.MigrationRefusedException;
import java.util.ArrayList;
import java.util.List;

/** Reports on an old manifest that is migrated in memory, using the line numbers of the original file. */
final class OldManifest {
    private OldManifest() {}

    /** Adds the migration notes to the result of reading the migrated manifest. */
    static ReadResult withMigrationNotes(ReadResult reading, Migrated migrated, String file) {
        List<String> warnings = new ArrayList<>(warnings(migrated, file));
        warnings.addAll(reading.warnings());
        return reading.withDiagnostics(reading.problems(), warnings);
    }

    static ReadResult refused(MigrationRefusedException refused, String file) {
        return ReadResult.refused(refused.obstacles().stream()
                .map(o -> new ManifestProblem(file, o.line(), o.column(), o.path(), o.message(), o.hint()))
                .toArray(ManifestProblem[]::new));
    }

    private static List<String> warnings(Migrated migrated, String file) {
        List<String> warnings = new ArrayList<>();
        warnings.add(file + ":1:1: the manifest uses " + migrated.from().title() + " and was read as "
                + migrated.to().title() + ". To update the file, run: kubeone-client config migrate -m " + file
                + " --in-place");
        migrated.notes().stream()
                .filter(note -> note.kind() != MigrationNote.Kind.CHANGED)
                .map(note -> file + ":" + note.text())
                .forEach(warnings::add);
        return warnings;
    }
}
