package dev.kubeone.client.command;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.client.console.OwnAddress;
import dev.kubeone.client.follow.InteractiveRun;
import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.manifests.loading.SingleNodeManifest;
import dev.kubeone.manifests.reading.SingleNode;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.model.plan.RunKind;
import java.nio.file.Files;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "single-node",
        description = {
            "Install or update a one-node cluster on this machine.",
            "The cluster is named local, has no cloud provider, and runs workloads on its control plane. Requires "
                    + "local mode and root or passwordless sudo, but no SSH. The manifest is optional; its name, "
                    + "hosts, provider and machines are ignored."
        },
        footer = {"", "Example:", "  kubeone-client single-node --kubernetes-version 1.34.4"})
final class SingleNodeCommand extends ConvergeCommand {
    private static final String DEFAULT_FILE = "kubeone.yaml";

    @Option(
            names = "--kubernetes-version",
            paramLabel = "VERSION",
            description = "Kubernetes version if there is no manifest. Default: the same as for init.")
    private String version = "";

    @Option(
            names = {"--apiendpoint", "--api-endpoint"},
            paramLabel = "HOST",
            description = "Host name or address of the Kubernetes API. Default: the manifest's, or the node's address.")
    private String apiEndpoint = "";

    @Option(
            names = "--node-address",
            paramLabel = "IP",
            description = "IP address of this machine. Default: that of the interface with the default route.")
    private String address = "";

    @Mixin
    private FixOption fix;

    @Option(names = "--reset", description = "Destroy the cluster instead, like start-reset.")
    private boolean reset;

    SingleNodeCommand() {
        super(RunKind.APPLY);
    }

    @Override
    RunKind kind() {
        return reset ? RunKind.RESET : RunKind.APPLY;
    }

    @Override
    RunOptions options() {
        return reset
                ? RunOptions.NONE
                : super.options().and(new RunKind.ApplyOptions(fix.kinds("all"), false, isKubeOne()));
    }

    @Override
    void check() {
        super.check();
        if (!address.isEmpty() && IpAddress.parse(address).isEmpty()) {
            throw usage(
                    "--node-address", "\"" + address + "\" is not an IP address", "pass an address of this machine");
        }
        if (!version.isEmpty() && !version.matches("v?1\\.\\d{1,3}\\.\\d{1,3}")) {
            throw usage(
                    "--kubernetes-version", "\"" + version + "\" is not a version", "pass a version such as 1.34.4");
        }
    }

    @Override
    ManifestFile load(ManifestOption manifest) {
        var node = new SingleNode(address.isEmpty() ? OwnAddress.find() : address, apiEndpoint);
        var credentials = manifest.credentials();
        var file = manifest.file();
        var source = new SingleNodeManifest(
                ManifestSource.of(file, console().directory()).with(credentials), node);
        if (file.equals(DEFAULT_FILE) && !Files.exists(console().directory().resolve(file))) {
            return source.generate(
                    version.isEmpty() ? KubernetesReleases.bundled().defaultVersion() : version);
        }
        if (!version.isEmpty()) {
            warn("--kubernetes-version is ignored because " + file + " exists");
        }
        return source.load().withCredentials(credentials, console().caller());
    }

    @Override
    int carryOut(InteractiveRun run, Screen screen, ManifestFile sealed, Server server) {
        if (!server.local()) {
            throw FailureKind.USAGE.error(
                    "manage a cluster on this machine",
                    server.address(),
                    "a Temporal server is configured, and its workers do not run commands on this machine",
                    "use local mode: unset TEMPORAL_ADDRESS and TEMPORAL_PROFILE, and omit --address and --profile");
        }
        return super.carryOut(run, screen, sealed, server);
    }

    private static OperatorException usage(String flag, String why, String next) {
        return FailureKind.USAGE.error("read " + flag, "", why, next);
    }
}
