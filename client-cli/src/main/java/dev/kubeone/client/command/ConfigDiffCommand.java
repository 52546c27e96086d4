package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.DiffDialogue;
import dev.kubeone.client.manifest.CredentialCheck;
import dev.kubeone.client.manifest.ManifestSource;
import dev.kubeone.client.terraform.TerraformSource;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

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
final class ConfigDiffCommand implements Callable<Integer> {
    @ParentCommand
    private ConfigCommand config;

    @Mixin
    private OutputOption output;

    @Parameters(index = "0", paramLabel = "OLD", description = "Current manifest.")
    private String before;

    @Parameters(index = "1", paramLabel = "NEW", description = "Proposed manifest.")
    private String after;

    @Option(
            names = {"-t", "--tfjson", "--terraform"},
            defaultValue = "",
            paramLabel = "SOURCE",
            description = "Terraform or OpenTofu output to merge into both manifests: a file or a working directory.")
    private String terraform;

    @Option(
            names = {"-c", "--credentials"},
            defaultValue = "",
            paramLabel = "FILE",
            description = "Provider credentials file to use for both manifests.")
    private String credentials;

    @Override
    public Integer call() {
        var root = config.root();
        var directory = root.around().directory();
        var outputs = TerraformSource.read(terraform, root.around());
        var values = CredentialCheck.read(credentials, directory);
        return new DiffDialogue(output.screen(root))
                .run(
                        ManifestSource.of(before, directory)
                                .over(outputs)
                                .with(values)
                                .load(),
                        ManifestSource.of(after, directory)
                                .over(outputs)
                                .with(values)
                                .load());
    }
}
