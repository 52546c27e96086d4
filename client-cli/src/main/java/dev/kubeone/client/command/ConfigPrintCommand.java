package dev.kubeone.client.command;

import dev.kubeone.model.manifest.reference.ManifestExample;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "print",
        description = "Print a commented example manifest.",
        footer = {"", "Example:", "  kubeone-client config print > kubeone.yaml"})
final class ConfigPrintCommand implements Callable<Integer> {
    @ParentCommand
    private ConfigCommand config;

    @Option(names = "--full", description = "Include all fields, with optional ones commented out.")
    private boolean full;

    @Override
    public Integer call() {
        config.root().around().out().print(full ? ManifestExample.full() : ManifestExample.least());
        return 0;
    }
}
