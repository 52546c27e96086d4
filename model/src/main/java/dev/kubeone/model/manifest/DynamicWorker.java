package dev.kubeone.model.manifest;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A set of workers that a controller provisions and replaces. Corresponds to one MachineDeployment.
 *
 * @param providerSpec the settings for machine-controller
 * @param clusterAPI the settings for Cluster API, or null to use machine-controller
 */
public record DynamicWorker(
        String name,
        @Nullable Integer replicas,
        ProviderSpec providerSpec,
        @Nullable ClusterApi clusterAPI) {

    /** Returns whether machine-controller provisions the machines. */
    public boolean ofMachineController() {
        return clusterAPI == null;
    }

    /**
     * The settings of a {@code cluster.x-k8s.io} MachineDeployment other than replicas and version.
     *
     * @param clusterName the name of the Cluster object, or "" to use the cluster name
     * @param namespace the namespace of the MachineDeployment and its templates
     */
    public record ClusterApi(
            String clusterName,
            String namespace,
            Map<String, String> annotations,
            Template bootstrapConfigRef,
            Template infrastructureRef) {
        public ClusterApi {
            annotations = annotations == null ? Map.of() : Sorted.copyOf(annotations);
        }
    }

    /** A reference to a machine template. */
    public record Template(String apiGroup, String kind, String name) {}

    /**
     * Machine provisioning settings.
     *
     * @param cloudProviderSpec provider-specific settings, passed through unchanged
     * @param annotations the annotations of the MachineDeployment
     * @param labels the labels of the nodes
     * @param operatingSystemSpec settings specific to the operating system
     * @param network a static network configuration, or null for DHCP
     * @param overwriteCloudConfig a reference to a replacement for the generated cloud config, or ""
     */
    public record ProviderSpec(
            Map<String, Object> cloudProviderSpec,
            Map<String, String> annotations,
            Map<String, String> nodeAnnotations,
            Map<String, String> machineObjectAnnotations,
            Map<String, String> labels,
            List<Taint> taints,
            List<String> sshPublicKeys,
            String operatingSystem,
            Map<String, Object> operatingSystemSpec,
            @Nullable Network network,
            String overwriteCloudConfig) {
        public ProviderSpec {
            cloudProviderSpec = FreeForm.copyOf(cloudProviderSpec);
            annotations = annotations == null ? Map.of() : Sorted.copyOf(annotations);
            nodeAnnotations = nodeAnnotations == null ? Map.of() : Sorted.copyOf(nodeAnnotations);
            machineObjectAnnotations =
                    machineObjectAnnotations == null ? Map.of() : Sorted.copyOf(machineObjectAnnotations);
            labels = labels == null ? Map.of() : Sorted.copyOf(labels);
            taints = taints == null ? List.of() : List.copyOf(taints);
            sshPublicKeys = sshPublicKeys == null ? List.of() : List.copyOf(sshPublicKeys);
            operatingSystemSpec = FreeForm.copyOf(operatingSystemSpec);
        }
    }

    /** The static network configuration of a machine. */
    public record Network(String cidr, String gateway, Dns dns, String ipFamily) {}

    /** The DNS servers of a machine. */
    public record Dns(List<String> servers) {
        public Dns {
            servers = servers == null ? List.of() : List.copyOf(servers);
        }
    }
}
