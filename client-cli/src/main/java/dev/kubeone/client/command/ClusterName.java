package dev.kubeone.client.command;

import dev.kubeone.model.failure.FailureKind;

/** Validates a cluster name before it is sent to the server. */
final class ClusterName {
    private ClusterName() {}

    static String checked(String name) {
        if (name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,252}")) {
            return name;
        }
        throw FailureKind.USAGE.error(
                "find the cluster",
                "",
                "\"" + name + "\" is not a valid cluster name",
                "list the clusters: kubeone-client list");
    }
}
