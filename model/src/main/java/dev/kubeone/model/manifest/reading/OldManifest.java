package dev.kubeone.model.manifest.reading;

import dev.kubeone.model.manifest.migration.Migrated;
import dev.kubeone.model.manifest.migration.MigrationNote;
import dev.kubeone.model.manifest.migration.MigrationRefusedException;
import java.util.ArrayList;
import java.util.List;

/** What is told of a manifest of an old version, which is migrated in memory; it names the lines of the file. */
final class OldManifest {
    private OldManifest() {}

    /** The reading of what a manifest was migrated to, with what there is to say of the migration. */
    static ReadResult told(ReadResult reading, Migrated migrated, String file) {
        List<String> warnings = new ArrayList<>(warnings(migrated, file));
        warnings.addAll(reading.warnings());
        return reading.telling(reading.problems(), warnings);
    }

    static ReadResult refused(MigrationRefusedException refused, String file) {
        return ReadResult.refused(refused.obstacles().stream()
                .map(o -> new Problem(file, o.line(), o.column(), o.path(), o.message(), o.hint()))
                .toArray(Problem[]::new));
    }

    private static List<String> warnings(Migrated migrated, String file) {
        List<String> warnings = new ArrayList<>();
        warnings.add(file + ":1:1: this is " + migrated.from().title() + ", read as if it were "
                + migrated.to().title() + "; write that down with: kubeone-client config migrate -m " + file
                + " --in-place");
        migrated.notes().stream()
                .filter(note -> note.kind() != MigrationNote.Kind.CHANGED)
                .map(note -> file + ":" + note.text())
                .forEach(warnings::add);
        return warnings;
    }
}
