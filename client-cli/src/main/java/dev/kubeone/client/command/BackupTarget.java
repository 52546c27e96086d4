package dev.kubeone.client.command;

import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.WorkerKeys;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import java.util.Map;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Flags that select the cluster of a backup command, by its name or by its manifest. */
final class BackupTarget {

    @Option(
            names = "--cluster",
            defaultValue = "",
            paramLabel = "NAME",
            description = "Cluster name, instead of a manifest. Hosts are taken from the last manifest that ran.")
    private String cluster;

    @Mixin
    private ClusterOption manifest;

    private @Nullable FileBundle files;

    /** @param named the positional cluster name, or "" */
    int withName(RootCommand root, String named, ToIntBiFunction<String, Server> action) {
        var given = name(named);
        var read = given.isEmpty() ? manifest.read(root.console()).manifest() : null;
        try (var server = root.connect(Purpose.WORK)) {
            return read == null
                    ? action.applyAsInt(given, server.at(new Runs(server).siteOf(given)))
                    : action.applyAsInt(read.name(), server.at(read.site()));
        }
    }

    /** For a command that works without the hosts, and therefore prompts for no host key. The manifest is null with a name. */
    int withOptionalManifest(RootCommand root, String named, OnCluster action) {
        var given = name(named);
        var loaded = given.isEmpty() ? manifest.read(root.console()) : null;
        try (var server = root.connect(Purpose.WORK)) {
            if (loaded == null) {
                return action.run(given, null, server.at(new Runs(server).siteOf(given)));
            }
            var sealed = sealed(loaded, server, root);
            return action.run(sealed.name(), sealed, server.at(sealed.site()));
        }
    }

    interface OnCluster {
        int run(String cluster, @Nullable KubeOneCluster manifest, Server server);
    }

    /** For commands that connect to the hosts. */
    int withManifest(
            RootCommand root, String named, HostKeysOption hostKeys, ToIntBiFunction<KubeOneCluster, Server> action) {
        var name = name(named);
        var loaded = name.isEmpty() ? manifest.read(root.console()) : null;
        try (var server = root.connect(Purpose.WORK)) {
            var found = loaded == null
                    ? root.withSudoPassword(new Kubeconfigs(server).manifestOf(name), server)
                    : new Kubeconfigs(server).reaching(sealed(loaded, server, root));
            hostKeys.confirm(found, server, root.console());
            return action.applyAsInt(found, server.at(found.site()));
        }
    }

    private KubeOneCluster sealed(ManifestFile loaded, Server server, RootCommand root) {
        var sealed = WorkerKeys.sealed(root.withSudoPassword(loaded), "", server, root.console());
        files = sealed.files().withCredentials(Map.of());
        return sealed.manifest();
    }

    /** Returns the sealed files of the manifest that was read, or null if the cluster was given by its name. */
    @Nullable
    FileBundle files() {
        return files;
    }

    private String name(String named) {
        return manifest.name(named.isEmpty() ? cluster : named);
    }
}
