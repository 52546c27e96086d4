package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.MigrateDialogue;
import dev.kubeone.manifests.migration.ManifestVersion;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "migrate",
        description = {
            "Migrate a manifest to a newer API version.",
            "Preserves comments, order and layout. Prints the result to standard output, and reports "
                    + "changes, dropped settings and remaining manual work on standard error. Exits with 0 if a "
                    + "manifest was produced, even if manual work remains, and with 15 otherwise."
        },
        footer = {"", "Example:", "  kubeone-client config migrate -m kubeone.yaml --in-place"})
final class ConfigMigrateCommand implements Callable<Integer> {
    @ParentCommand
    private ConfigCommand config;

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-m", "--manifest"},
            defaultValue = "kubeone.yaml",
            paramLabel = "FILE",
            description = "Path to the manifest. Default: ${DEFAULT-VALUE}.")
    private String manifest;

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
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(), "--to must be one of " + String.join(", ", ManifestVersion.names())));
        return new MigrateDialogue(config.root().around()).run(manifest, version, inPlace);
    }
}
