package dev.kubeone.client.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "migrate",
        description = "Accept the migrations of older KubeOne releases.",
        footer = {"", "Example:", "  kubeone-client migrate to-ccm-csi"})
final class MigrateCommand extends CommandPart {
    @Command(name = "to-ccm-csi", description = "Do nothing, as in KubeOne 1.14.")
    @SuppressWarnings("UnusedVariable") // accepted for compatibility
    int toCcmCsi(
            @Option(
                            names = {"-y", "--auto-approve"},
                            description = "Has no effect.")
                    boolean approved,
            @Option(names = "--complete", description = "Has no effect.") boolean complete) {
        notice("Nothing to migrate: no supported Kubernetes version has in-tree cloud providers.");
        return 0;
    }

    @Command(name = "to-containerd", description = "Show how to migrate a cluster from Docker.")
    @SuppressWarnings("DoNotCallSuggester") // picocli calls it
    int toContainerd() {
        throw Unsupported.of(
                "migrate to containerd",
                "clusters that run Docker, which Kubernetes 1.24 dropped",
                "run migrate to-containerd with the KubeOne release that manages the cluster; a cluster that "
                        + "already runs containerd needs no migration");
    }
}
