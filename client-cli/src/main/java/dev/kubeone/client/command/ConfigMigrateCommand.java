package dev.kubeone.client.command;

import dev.kubeone.manifests.loading.ManifestText;
import dev.kubeone.manifests.migration.ManifestVersion;
import dev.kubeone.manifests.migration.Migrated;
import dev.kubeone.manifests.migration.Migration;
import dev.kubeone.manifests.migration.MigrationRefusedException;
import dev.kubeone.manifests.reading.ManifestProblem;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.Count;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "migrate",
        description = {
            "Migrate a manifest to a newer API version.",
            "Preserves comments, order and layout. Prints the result to standard output, and reports "
                    + "changes, dropped settings and remaining manual work on standard error. Exits with 0 if a "
                    + "manifest was produced, even if manual work remains, and with 15 otherwise."
        },
        footer = {"", "Example:", "  kubeone-client config migrate -m kubeone.yaml --in-place"})
final class ConfigMigrateCommand extends Subcommand {
    @Option(
            names = {"-m", "--manifest"},
            defaultValue = "kubeone.yaml",
            paramLabel = "FILE",
            description = "Path to the manifest. Default: ${DEFAULT-VALUE}.")
    private String file;

    @Option(
            names = "--to",
            defaultValue = "kubeone.k8c.io/v1beta2",
            paramLabel = "VERSION",
            description = "Target API version: kubeone.io/v1alpha1, kubeone.io/v1beta1, kubeone.k8c.io/v1beta2 or "
                    + "kubeone.k8c.io/v1beta3. Default: ${DEFAULT-VALUE}.")
    private String to;

    @Option(names = "--in-place", description = "Overwrite the manifest file with the result.")
    private boolean inPlace;

    @Override
    public Integer call() {
        var version = ManifestVersion.of(to)
                .orElseThrow(() -> invalid("--to must be one of " + String.join(", ", ManifestVersion.names())));
        var text = ManifestText.read(file, console().directory());
        try {
            var migrated = Migration.migrate(text, version);
            if (inPlace && !migrated.text().text().equals(text)) {
                ManifestText.write(file, console().directory(), migrated.text().text());
            } else if (!inPlace) {
                console().out().print(migrated.text().text());
                console().out().flush();
            }
            report(migrated);
            leftToDo(migrated, inPlace ? migrated.text().text() : text);
            return 0;
        } catch (MigrationRefusedException refused) {
            refused.obstacles().stream()
                    .map(o -> new ManifestProblem(file, o.line(), o.column(), o.path(), o.message(), o.hint()))
                    .forEach(problem -> notice("problem: " + problem.text()));
            notice("error: " + file + " cannot be migrated; nothing was written");
            return FailureKind.MANIFEST.exitCode();
        }
    }

    private void report(Migrated migrated) {
        if (migrated.from() == migrated.to()) {
            notice(file + " is already " + migrated.to().title() + "; nothing was changed");
            return;
        }
        migrated.notes().forEach(note -> notice(file + ":" + note.text()));
        if (!migrated.kept()) {
            warn("could not preserve the comments in " + file + " because of its formatting");
        }
        notice(file + ": " + migrated.from().title() + " → " + migrated.to().title());
    }

    private void leftToDo(Migrated migrated, String text) {
        if (migrated.to() != ManifestVersion.CURRENT) {
            return;
        }
        var problems = ManifestReader.of(text).named(file).read().problems();
        problems.forEach(problem -> notice("problem: " + problem.text()));
        if (!problems.isEmpty()) {
            notice(Count.of(problems.size(), "problem") + " must be fixed before the manifest can be applied");
        }
    }
}
