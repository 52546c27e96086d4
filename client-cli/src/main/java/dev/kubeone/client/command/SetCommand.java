package dev.kubeone.client.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "set",
        description = {"Change a setting of a run in progress.", "The change takes effect at the next safe point."},
        footer = {"", "Example:", "  kubeone-client set max-unavailable prod 3"},
        subcommands = SetMaxUnavailableCommand.class)
final class SetCommand implements Runnable {
    @ParentCommand
    private RootCommand root;

    @Spec
    private CommandSpec spec;

    RootCommand root() {
        return root;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: expected max-unavailable");
    }
}
