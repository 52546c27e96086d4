package dev.kubeone.client.command;

import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.terraform.TerraformSource;
import dev.kubeone.manifests.loading.CredentialCheck;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Flags that select a cluster by its manifest, for commands that only connect to it. */
final class ClusterOption extends CommandPart {
    static final String DEFAULT = "kubeone.yaml";

    @Option(
            names = {"-m", "--manifest"},
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "Path to the manifest. Default: " + DEFAULT + ".")
    private @Nullable String file;

    @Option(
            names = {"-t", "--tfjson", "--terraform"},
            scope = ScopeType.INHERIT,
            paramLabel = "SOURCE",
            description = "Terraform or OpenTofu output to merge into the manifest.")
    private String terraform = "";

    @Option(
            names = {"-c", "--credentials"},
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "Credentials file, if the manifest needs its entries.")
    private String credentials = "";

    private @Nullable FileBundle files;

    /** Whether any of the flags is set. */
    boolean given() {
        return file != null || !terraform.isEmpty() || !credentials.isEmpty();
    }

    /**
     * Connects, confirms the keys of the cluster's hosts, and runs the action. It also reaches a cluster whose control planes the
     * manifest replaces.
     *
     * @param cluster the name of a cluster whose last manifest is used, or ""
     */
    int reach(String cluster, HostKeysOption hostKeys, ToIntBiFunction<KubeOneCluster, Server> action) {
        var name = name(cluster);
        var loaded = name.isEmpty() ? read() : null;
        try (var server = connect(Purpose.WORK)) {
            var found = loaded == null
                    ? root().withSudoPassword(new Kubeconfigs(server).manifestOf(name), server)
                    : new Kubeconfigs(server).reaching(sealed(loaded, server));
            hostKeys.confirm(found, server);
            return action.applyAsInt(found, server.at(found.site()));
        }
    }

    /** Returns the manifest to send. As in a run, a local worker gets the caller's variables, such as a passphrase. */
    KubeOneCluster sealed(ManifestFile loaded, Server server) {
        var sealed = root().sealed(loaded, "", server);
        files = sealed.files().withCredentials(Map.of());
        return sealed.manifest();
    }

    /** Returns the files of the manifest that was sealed, or null if the cluster was given by its name. */
    @Nullable
    FileBundle files() {
        return files;
    }

    ManifestFile read() {
        return ManifestSource.of(
                        Objects.requireNonNullElse(file, DEFAULT), console().directory())
                .over(TerraformSource.read(terraform, console()))
                .with(CredentialCheck.read(credentials, console().directory()))
                .load();
    }

    /**
     * Returns the valid cluster name, or "" if there is none.
     *
     * @throws OperatorException of kind USAGE if a manifest is given as well
     */
    String name(String cluster) {
        if (!cluster.isEmpty() && file != null) {
            throw FailureKind.USAGE.error(
                    "find the cluster", "", "a cluster name and -m are mutually exclusive", "specify only one of them");
        }
        return cluster.isEmpty() ? "" : ClusterName.checked(cluster);
    }
}
