package dev.kubeone.client.command;

import dev.kubeone.client.output.OutputFormat;
import dev.kubeone.manifests.writing.ManifestWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "dump",
        description = {
            "Print the effective manifest.",
            "The output is migrated and has defaults applied, absolute paths and masked secrets. It is "
                    + "deterministic, and the text format is YAML. Does not contact any host."
        },
        footer = {"", "Example:", "  kubeone-client config dump -m kubeone.yaml"})
final class ConfigDumpCommand implements Callable<Integer> {
    @ParentCommand
    private ConfigCommand config;

    @Mixin
    private ManifestOption manifest;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        var root = config.root();
        var file = manifest.read(root.console());
        file.warnings().forEach(warning -> root.console().err().println("warning: " + warning));
        var text = output.screen(root).format() == OutputFormat.json
                ? ManifestWriter.json(file.manifest())
                : ManifestWriter.yaml(file.manifest());
        root.console().out().print(text);
        root.console().out().flush();
        return 0;
    }
}
