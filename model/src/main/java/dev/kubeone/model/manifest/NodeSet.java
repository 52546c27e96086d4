package dev.kubeone.model.manifest;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A set of identical control plane machines to provision at the provider.
 *
 * @param generation a revision counter, or null
 * @param cloudProviderSpec provider-specific settings, passed through unchanged
 */
public record NodeSet(
        String name,
        int replicas,
        @Nullable Long generation,
        NodeSettings nodeSettings,
        String operatingSystem,
        OperatingSystemSpec operatingSystemSpec,
        Ssh ssh,
        Map<String, Object> cloudProviderSpec) {
    public NodeSet {
        cloudProviderSpec = FreeForm.copyOf(cloudProviderSpec);
    }

    /** The labels, annotations and taints of the nodes. */
    public record NodeSettings(Map<String, String> labels, Map<String, String> annotations, List<Taint> taints) {
        public NodeSettings {
            labels = labels == null ? Map.of() : Sorted.copyOf(labels);
            annotations = annotations == null ? Map.of() : Sorted.copyOf(annotations);
            taints = taints == null ? List.of() : List.copyOf(taints);
        }
    }

    /** @param distUpgradeOnBoot whether to upgrade packages on first boot */
    public record OperatingSystemSpec(boolean distUpgradeOnBoot) {}

    /** The SSH settings for the machines. */
    public record Ssh(
            List<String> publicKeys,
            int port,
            String username,
            String privateKeyFile,
            String certFile,
            String hostPublicKey,
            String agentSocket,
            String bastion,
            int bastionPort,
            String bastionUser,
            String bastionHostPublicKey) {
        public Ssh {
            publicKeys = publicKeys == null ? List.of() : List.copyOf(publicKeys);
        }
    }
}
