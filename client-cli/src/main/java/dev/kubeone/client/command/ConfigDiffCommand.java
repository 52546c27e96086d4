package dev.kubeone.client.command;

import dev.kubeone.client.follow.ExitCodes;
import dev.kubeone.client.terminal.Colors;
import dev.kubeone.client.terraform.TerraformSource;
import dev.kubeone.manifests.comparing.Effect;
import dev.kubeone.manifests.comparing.ManifestDifference;
import dev.kubeone.manifests.comparing.ManifestDifferences;
import dev.kubeone.manifests.loading.CredentialCheck;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "diff",
        description = {
            "Compare two manifests and show the impact of each change.",
            "Manifests are compared after migration and defaulting, and hosts are matched by "
                    + "publicAddress. Changes are grouped by impact, most severe first. Exits with 0 if there are "
                    + "no differences, 25 if there are, and 21 if a change cannot be applied to a running cluster."
        },
        footer = {
            "",
            "Example:",
            "  git show HEAD:kubeone.yaml >old.yaml; kubeone-client config diff old.yaml kubeone.yaml"
        })
final class ConfigDiffCommand extends Subcommand {
    @Mixin
    private OutputOption output;

    @Parameters(index = "0", paramLabel = "OLD", description = "Current manifest.")
    private String before;

    @Parameters(index = "1", paramLabel = "NEW", description = "Proposed manifest.")
    private String after;

    @Option(
            names = {"-t", "--tfjson", "--terraform"},
            paramLabel = "SOURCE",
            description = "Terraform or OpenTofu output to merge into both manifests: a file or a working directory.")
    private String terraform = "";

    @Option(
            names = {"-c", "--credentials"},
            paramLabel = "FILE",
            description = "Provider credentials file to use for both manifests.")
    private String credentials = "";

    @Override
    public Integer call() {
        var directory = console().directory();
        var outputs = TerraformSource.read(terraform, console());
        var values = CredentialCheck.read(credentials, directory);
        Function<String, KubeOneCluster> load = file -> ManifestSource.of(file, directory)
                .over(outputs)
                .with(values)
                .load()
                .manifest();
        var screen = output.screen();
        var differences = ManifestDifferences.between(load.apply(before), load.apply(after));
        var possible = differences.stream().noneMatch(difference -> difference.effect() == Effect.IMPOSSIBLE);
        screen.answer(new DifferencesDocument(possible, differences), lines(differences, screen.ink()));
        if (differences.isEmpty()) {
            return 0;
        }
        return possible ? ExitCodes.DIFFERENT : FailureKind.REFUSED_BY_GUARD.exitCode();
    }

    /** The JSON and YAML form of the differences. */
    record DifferencesDocument(boolean possible, List<ManifestDifference> differences) {
        DifferencesDocument {
            differences = List.copyOf(differences);
        }
    }

    private static List<String> lines(List<ManifestDifference> differences, Colors ink) {
        var lines = new ArrayList<String>();
        for (Effect effect : Effect.values()) {
            var some = differences.stream()
                    .filter(difference -> difference.effect() == effect)
                    .toList();
            if (!some.isEmpty()) {
                var title = effect.title() + ":";
                lines.add(effect == Effect.IMPOSSIBLE ? ink.bad(title) : ink.strong(title));
                some.forEach(difference -> lines.addAll(lines(difference)));
            }
        }
        lines.add(differences.isEmpty() ? "No differences." : Count.of(differences.size(), "difference") + ".");
        return lines;
    }

    private static List<String> lines(ManifestDifference difference) {
        return List.of(
                "  " + difference.path() + ": " + difference.before() + " → " + difference.after(),
                "      " + difference.meaning());
    }
}
