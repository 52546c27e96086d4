package dev.kubeone.client.command;

import dev.kubeone.manifests.reference.ManifestSchema;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "schema",
        description = {
            "Print the JSON Schema of the manifest.",
            "To enable completion and validation in editors that use the YAML language server, start the "
                    + "manifest with this line:",
            "  # yaml-language-server: $schema=kubeone.schema.json"
        },
        footer = {"", "Example:", "  kubeone-client config schema > kubeone.schema.json"})
final class ConfigSchemaCommand implements Callable<Integer> {
    @ParentCommand
    private ConfigCommand config;

    @Override
    public Integer call() {
        config.root().console().out().print(ManifestSchema.text());
        return 0;
    }
}
