package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "etcd",
        description = "Inspect and maintain etcd over SSH, even if the Kubernetes API is down.",
        subcommands = {
            EtcdMembersCommand.class,
            EtcdStatusCommand.class,
            EtcdDefragmentCommand.class,
            EtcdDisarmCommand.class,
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

    @Command(
            name = "snapshot",
            description = "Show the command that saves a snapshot.",
            footer = {"", "Example:", "  kubeone-client etcd snapshot etcd.db"})
    @SuppressWarnings("DoNotCallSuggester") // called by picocli
    int snapshot(@Parameters(paramLabel = "FILE", description = "Snapshot file.") String file) {
        var pki = "/etc/kubernetes/pki/etcd/";
        throw Unsupported.of(
                "save an etcd snapshot",
                "etcd snapshot",
                "save it on a control plane node, then move it from there to " + file
                        + ": kubectl -n kube-system exec etcd-NODE -- etcdctl --cacert " + pki + "ca.crt --cert " + pki
                        + "peer.crt --key " + pki + "peer.key snapshot save /var/lib/etcd/snapshot.db");
    }
}
