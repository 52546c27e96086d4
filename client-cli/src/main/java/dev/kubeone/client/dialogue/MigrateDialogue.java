package dev.kubeone.client.dialogue;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.manifest.ManifestText;
import dev.kubeone.manifests.migration.ManifestVersion;
import dev.kubeone.manifests.migration.Migrated;
import dev.kubeone.manifests.migration.Migration;
import dev.kubeone.manifests.migration.MigrationRefusedException;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.reading.Problem;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.Count;

/**
 * Migrates a manifest to a newer API version. The result is written to standard output or back to the file; messages go
 * to standard error.
 */
public final class MigrateDialogue {
    private final ConsoleContext around;

    public MigrateDialogue(ConsoleContext around) {
        this.around = around;
    }

    /** Returns the exit code: 0 if the manifest was migrated, even if it still has validation problems. */
    public int run(String file, ManifestVersion to, boolean inPlace) {
        var text = ManifestText.read(file, around.directory());
        try {
            var migrated = Migration.migrate(text, to);
            if (inPlace && !migrated.text().text().equals(text)) {
                ManifestText.write(file, around.directory(), migrated.text().text());
            } else if (!inPlace) {
                around.out().print(migrated.text().text());
                around.out().flush();
            }
            report(file, migrated);
            leftToDo(file, migrated, inPlace ? migrated.text().text() : text);
            return 0;
        } catch (MigrationRefusedException refused) {
            refused.obstacles().stream()
                    .map(o -> new Problem(file, o.line(), o.column(), o.path(), o.message(), o.hint()))
                    .forEach(problem -> say("problem: " + problem.text()));
            say("error: " + file + " cannot be migrated; nothing was written");
            return FailureKind.MANIFEST.exitCode();
        }
    }

    private void report(String file, Migrated migrated) {
        if (migrated.from() == migrated.to()) {
            say(file + " is already " + migrated.to().title() + "; nothing was changed");
            return;
        }
        migrated.notes().forEach(note -> say(file + ":" + note.text()));
        if (!migrated.kept()) {
            say("warning: could not preserve the comments in " + file + " because of its formatting");
        }
        say(file + ": " + migrated.from().title() + " → " + migrated.to().title());
    }

    private void leftToDo(String file, Migrated migrated, String text) {
        if (migrated.to() != ManifestVersion.CURRENT) {
            return;
        }
        var problems = ManifestReader.of(text).named(file).read().problems();
        problems.forEach(problem -> say("problem: " + problem.text()));
        if (!problems.isEmpty()) {
            say(Count.of(problems.size(), "problem") + " must be fixed before the manifest can be applied");
        }
    }

    private void say(String line) {
        around.err().println(line);
    }
}
