package dev.kubeone.client.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "config",
        description = {"Generate, import, inspect, compare and migrate manifests.", "Only import contacts a host."},
        footer = {"", "Example:", "  kubeone-client config print > kubeone.yaml"},
        subcommands = {
            ConfigPrintCommand.class,
            ConfigSchemaCommand.class,
            ConfigImportCommand.class,
            ConfigMigrateCommand.class,
            ConfigDumpCommand.class,
            ConfigDiffCommand.class,
            ConfigImagesCommand.class,
            ConfigMachineDeploymentsCommand.class
        })
final class ConfigCommand implements Runnable {
    @ParentCommand
    private RootCommand root;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        spec.commandLine().usage(root.console().err());
        throw new ParameterException(
                spec.commandLine(),
                "missing subcommand: expected one of "
                        + String.join(", ", spec.subcommands().keySet()));
    }

    RootCommand root() {
        return root;
    }
}
