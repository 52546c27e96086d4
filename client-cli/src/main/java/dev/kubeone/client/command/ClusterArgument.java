package dev.kubeone.client.command;

import picocli.CommandLine.Parameters;

/** The positional {@code CLUSTER} argument. */
final class ClusterArgument {
    @Parameters(index = "0", paramLabel = "CLUSTER", description = "Cluster name, as set in the manifest.")
    private String cluster;

    String name() {
        return ClusterName.checked(cluster);
    }
}
