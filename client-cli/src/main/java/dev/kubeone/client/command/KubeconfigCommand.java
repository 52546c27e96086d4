package dev.kubeone.client.command;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.dialogue.KubeconfigDialogue;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ScopeType;

@Command(
        name = "kubeconfig",
        subcommands = KubeconfigGenerateCommand.class,
        description = {
            "Download the admin kubeconfig of a cluster.",
            "The kubeconfig grants full administrative access. It is encrypted for this process in "
                    + "transit and is never stored in readable form in a workflow history."
        },
        footer = {"", "Example:", "  kubeone-client kubeconfig prod -o prod.kubeconfig"})
final class KubeconfigCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = "",
            paramLabel = "CLUSTER",
            description = "Cluster name. Uses the hosts from its latest run instead of a manifest. For a cluster named "
                    + "generate, put -- before the name.")
    private String cluster;

    @Mixin
    private ClusterOption manifest;

    @Mixin
    private HostKeysOption hostKeys;

    @Option(
            names = {"-o", "--output-file"},
            scope = ScopeType.INHERIT,
            defaultValue = "",
            paramLabel = "FILE",
            description = "Write to this file with mode 0600. Default: standard output.")
    private String file;

    @Override
    public Integer call() {
        var dialogue = dialogue();
        return withCluster("", dialogue::admin);
    }

    ConsoleContext around() {
        return root.around();
    }

    KubeconfigDialogue dialogue() {
        return new KubeconfigDialogue(root.around(), file);
    }

    /** @param named the cluster name that follows a subcommand, or "" */
    int withCluster(String named, BiFunction<KubeOneCluster, Server, Integer> action) {
        var name = manifest.name(named.isEmpty() ? cluster : named);
        var loaded = name.isEmpty() ? manifest.read(root.around()) : null;
        try (var server = root.servers().open(root.flags(), Purpose.WORK)) {
            var found = loaded == null
                    ? new Kubeconfigs(server).manifestOf(name)
                    : ClusterOption.forWorker(loaded, server, root.around());
            hostKeys.confirm(found, server, root.around());
            return action.apply(found, server);
        }
    }
}
