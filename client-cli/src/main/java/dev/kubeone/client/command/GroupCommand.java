package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Base class for a command that only has subcommands. */
abstract class GroupCommand implements Runnable {
    @ParentCommand
    private RootCommand root;

    @Spec
    private CommandSpec spec;

    RootCommand root() {
        return root;
    }

    @Override
    public void run() {
        if (root.dialect() == Dialect.KUBEONE) {
            spec.commandLine().usage(root.console().out());
            return;
        }
        throw new ParameterException(
                spec.commandLine(),
                "missing subcommand: expected one of "
                        + String.join(", ", spec.subcommands().keySet()));
    }
}
