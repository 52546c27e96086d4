package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "etcd",
        description = "Inspect and maintain etcd over SSH, even if the Kubernetes API is down.",
        subcommands = {
            EtcdMembersCommand.class,
            EtcdStatusCommand.class,
            EtcdSnapshotCommand.class,
            EtcdDefragmentCommand.class,
            EtcdDisarmCommand.class,
            EtcdRecoverCommand.class,
        },
        footer = {"", "Example:", "  kubeone-client etcd status -m kubeone.yaml"})
final class EtcdCommand implements Runnable {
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
            spec.commandLine().usage(root.around().out());
            return;
        }
        throw new ParameterException(
                spec.commandLine(),
                "missing subcommand: expected one of "
                        + String.join(", ", spec.subcommands().keySet()));
    }
}
