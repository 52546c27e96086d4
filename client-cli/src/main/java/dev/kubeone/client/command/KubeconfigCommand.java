package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.access.ClientIdentity;
import dev.kubeone.client.access.GeneratedKubeconfig;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.PrivateFile;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.UtcTime;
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
            description = "Cluster name. Uses the hosts of the last manifest that ran. For a cluster named "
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
        return withCluster("", this::admin);
    }

    ConsoleContext console() {
        return root.console();
    }

    /** @param named the cluster name that follows a subcommand, or "" */
    int withCluster(String named, BiFunction<KubeOneCluster, Server, Integer> action) {
        var name = manifest.name(named.isEmpty() ? cluster : named);
        var loaded = name.isEmpty() ? manifest.read(root.console()) : null;
        try (var server = root.connect(Purpose.WORK)) {
            var found = loaded == null
                    ? root.withSudoPassword(new Kubeconfigs(server).manifestOf(name), server)
                    : ClusterOption.reaching(loaded, server, root);
            hostKeys.confirm(found, server, root.console());
            return action.apply(found, server);
        }
    }

    /** Writes the cluster's admin kubeconfig. */
    private int admin(KubeOneCluster manifest, Server server) {
        write(new Kubeconfigs(server).fetch(manifest), "get nodes");
        return 0;
    }

    /** Writes a kubeconfig with a new client certificate. */
    int generate(KubeOneCluster manifest, ClientIdentity identity, Server server) {
        var kubeconfig = GeneratedKubeconfig.issue(server, manifest, identity);
        if (kubeconfig.limitedByCa()) {
            console().err().println("warning: the lifetime was shortened because the cluster's CA expires first");
        }
        console()
                .err()
                .println("Issued a certificate for " + identity.user() + " in " + String.join(", ", identity.groups())
                        + ", valid until " + UtcTime.text(kubeconfig.expiresAtMs()));
        write(kubeconfig.text().getBytes(UTF_8), "auth whoami");
        return 0;
    }

    private void write(byte[] kubeconfig, String example) {
        if (file.isEmpty() || file.equals("-")) {
            console().out().writeBytes(kubeconfig);
            console().out().flush();
        } else {
            PrivateFile.write(
                    console().directory().resolve(file),
                    kubeconfig,
                    "the kubeconfig",
                    "specify a writable path with -o");
            console().err().println("Wrote " + file + ". Try: kubectl --kubeconfig " + file + " " + example);
        }
    }
}
