package dev.kubeone.client.command;

import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Flags that select the cluster of a backup command, by its name or by its manifest. */
class BackupTarget extends CommandPart {
    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "Cluster name, instead of a manifest. Hosts are taken from the last manifest that ran.")
    private String cluster = "";

    @Mixin
    private ClusterOption manifest;

    /** Also takes the name as the argument. */
    static final class OrArgument extends BackupTarget {
        @Parameters(arity = "0..1", paramLabel = "CLUSTER", description = "Cluster name, instead of a manifest.")
        private String argument = "";

        @Override
        String name() {
            return argument.isEmpty() ? super.name() : argument;
        }
    }

    String name() {
        return cluster;
    }

    int withName(ToIntBiFunction<String, Server> action) {
        return with(false, (name, none, server) -> action.applyAsInt(name, server));
    }

    /**
     * For a command that works without the hosts, and therefore prompts for no host key.
     *
     * @param sealed whether the action gets the manifest, if the cluster was not given by its name
     */
    int with(boolean sealed, OnCluster action) {
        var given = manifest.name(name());
        var loaded = given.isEmpty() ? manifest.read() : null;
        try (var server = connect(Purpose.WORK)) {
            return loaded == null
                    ? action.run(given, null, server.at(new Runs(server).siteOf(given)))
                    : action.run(
                            loaded.manifest().name(),
                            sealed ? manifest.sealed(loaded, server) : null,
                            server.at(loaded.manifest().site()));
        }
    }

    interface OnCluster {
        int run(String cluster, @Nullable KubeOneCluster manifest, Server server);
    }

    /** For commands that connect to the hosts. */
    int withManifest(HostKeysOption hostKeys, ToIntBiFunction<KubeOneCluster, Server> action) {
        return manifest.reach(name(), hostKeys, action);
    }

    @Nullable
    FileBundle files() {
        return manifest.files();
    }
}
