package dev.kubeone.client.command;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.client.run.WorkerKeys;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.terraform.TerraformSource;
import dev.kubeone.manifests.loading.CredentialCheck;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Flags that select a cluster by its manifest, for commands that only connect to it. */
final class ClusterOption {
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
            defaultValue = "",
            paramLabel = "SOURCE",
            description = "Terraform or OpenTofu output to merge into the manifest.")
    private String terraform;

    @Option(
            names = {"-c", "--credentials"},
            scope = ScopeType.INHERIT,
            defaultValue = "",
            paramLabel = "FILE",
            description = "Credentials file, if the manifest needs its entries.")
    private String credentials;

    /** Whether any of the flags is set. */
    boolean given() {
        return file != null || !terraform.isEmpty() || !credentials.isEmpty();
    }

    /** Returns the manifest to send. As in a run, a local worker gets the caller's variables, such as a passphrase. */
    static KubeOneCluster forWorker(ManifestFile loaded, Server server, RootCommand root) {
        return WorkerKeys.sealed(root.withSudoPassword(loaded), "", server, root.console())
                .manifest();
    }

    /** Like {@link #forWorker}, and also reaches a cluster whose control planes the manifest replaces. */
    static KubeOneCluster reaching(ManifestFile loaded, Server server, RootCommand root) {
        return new Kubeconfigs(server).reaching(forWorker(loaded, server, root));
    }

    ManifestFile read(ConsoleContext console) {
        return ManifestSource.of(Objects.requireNonNullElse(file, DEFAULT), console.directory())
                .over(TerraformSource.read(terraform, console))
                .with(CredentialCheck.read(credentials, console.directory()))
                .load();
    }

    /**
     * Returns the valid cluster name, or "" if there is none.
     *
     * @throws OperatorException of kind USAGE if a manifest is given as well
     */
    String name(String cluster) {
        if (!cluster.isEmpty() && file != null) {
            throw new OperatorException(
                    FailureKind.USAGE,
                    "find the cluster",
                    "",
                    "a cluster name and -m are mutually exclusive",
                    "specify only one of them");
        }
        return cluster.isEmpty() ? "" : ClusterName.checked(cluster);
    }
}
