package dev.kubeone.model.manifest;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The cloud provider of the hosts. Exactly one provider block is non-null.
 *
 * @param external whether an external cloud controller manager initializes nodes
 * @param cloudConfig a reference to the configuration of the provider's controllers, or ""
 * @param csiConfig a reference to the CSI driver configuration, or ""
 * @param secretProviderClassName the source of controller credentials if not a Secret, or ""
 */
@RecordBuilder
public record CloudProvider(
        @Nullable Aws aws,
        @Nullable Plain azure,
        @Nullable Plain digitalocean,
        @Nullable Plain gce,
        @Nullable Hetzner hetzner,
        @Nullable Kubevirt kubevirt,
        @Nullable Plain nutanix,
        @Nullable Openstack openstack,
        @Nullable Plain equinixmetal,
        @Nullable VmwareCloudDirector vmwareCloudDirector,
        @Nullable Plain vsphere,
        @Nullable None none,
        boolean external,
        boolean disableBundledCSIDrivers,
        String cloudConfig,
        String csiConfig,
        String secretProviderClassName) {
    private static final Map<String, Function<CloudProvider, Object>> BLOCKS = blocks();

    /** The manifest names of all providers. */
    public static final List<String> NAMES = List.copyOf(BLOCKS.keySet());

    public CloudProvider {
        // These fields are absent in histories of older versions.
        cloudConfig = cloudConfig == null ? "" : cloudConfig;
        csiConfig = csiConfig == null ? "" : csiConfig;
        secretProviderClassName = secretProviderClassName == null ? "" : secretProviderClassName;
    }

    public CloudProviderBuilder toBuilder() {
        return CloudProviderBuilder.builder(this);
    }

    /** Returns the manifest names of the providers that are set. */
    public List<String> named() {
        return BLOCKS.entrySet().stream()
                .filter(block -> block.getValue().apply(this) != null)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Map<String, Function<CloudProvider, Object>> blocks() {
        Map<String, Function<CloudProvider, Object>> blocks = new LinkedHashMap<>();
        blocks.put("aws", CloudProvider::aws);
        blocks.put("azure", CloudProvider::azure);
        blocks.put("digitalocean", CloudProvider::digitalocean);
        blocks.put("gce", CloudProvider::gce);
        blocks.put("hetzner", CloudProvider::hetzner);
        blocks.put("kubevirt", CloudProvider::kubevirt);
        blocks.put("nutanix", CloudProvider::nutanix);
        blocks.put("openstack", CloudProvider::openstack);
        blocks.put("equinixmetal", CloudProvider::equinixmetal);
        blocks.put("vmwareCloudDirector", CloudProvider::vmwareCloudDirector);
        blocks.put("vsphere", CloudProvider::vsphere);
        blocks.put("none", CloudProvider::none);
        return blocks;
    }

    /** Returns the provider name, or "" unless exactly one provider is set. */
    public String name() {
        return named().size() == 1 ? named().get(0) : "";
    }

    /** Marks a provider that has no settings. */
    public record Plain() {}

    /** Marks a cluster without a cloud provider. */
    public record None() {}

    /**
     * Unset fields are not serialized, which keeps the digests of stored manifests.
     *
     * @param controlPlane the managed control plane, or null
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Aws(String region, @Nullable AwsControlPlane controlPlane) {
        public Aws {
            region = region == null ? "" : region;
        }
    }

    public record AwsControlPlane(AwsLoadBalancer loadBalancer) {}

    /** The network load balancer in front of a managed control plane on AWS. */
    public record AwsLoadBalancer(
            String name, boolean internal, List<String> securityGroupIDs, Map<String, String> tags) {
        public AwsLoadBalancer {
            securityGroupIDs = securityGroupIDs == null ? List.of() : List.copyOf(securityGroupIDs);
            tags = tags == null ? Map.of() : Sorted.copyOf(tags);
        }
    }

    /** @param controlPlane the managed control plane, or null */
    public record Hetzner(String networkID, @Nullable HetznerControlPlane controlPlane) {}

    public record HetznerControlPlane(HetznerLoadBalancer loadBalancer) {}

    /** The load balancer in front of a managed control plane on Hetzner. */
    public record HetznerLoadBalancer(
            String name, String type, String location, boolean publicIP, Map<String, String> labels) {
        public HetznerLoadBalancer {
            labels = labels == null ? Map.of() : Sorted.copyOf(labels);
        }
    }

    /** @param controlPlane the managed control plane, or null */
    public record Kubevirt(
            String infraNamespace,
            boolean zoneAndRegionEnabled,
            boolean loadBalancerEnabled,
            @Nullable KubevirtControlPlane controlPlane,
            List<Map<String, Object>> storageClasses,
            List<Map<String, Object>> volumeSnapshotClasses) {
        public Kubevirt {
            storageClasses = copies(storageClasses);
            volumeSnapshotClasses = copies(volumeSnapshotClasses);
        }

        private static List<Map<String, Object>> copies(@Nullable List<Map<String, Object>> classes) {
            return classes == null
                    ? List.of()
                    : classes.stream().map(FreeForm::copyOf).toList();
        }
    }

    /** @param loadBalancer null if the operator sets the API endpoint */
    public record KubevirtControlPlane(@Nullable KubevirtLoadBalancer loadBalancer) {}

    /** The service in front of a managed control plane on KubeVirt. */
    public record KubevirtLoadBalancer(String name, String serviceType, Map<String, String> annotations) {
        public KubevirtLoadBalancer {
            annotations = annotations == null ? Map.of() : Sorted.copyOf(annotations);
        }
    }

    /** @param controlPlane the managed control plane, or null */
    public record Openstack(@Nullable OpenstackControlPlane controlPlane) {}

    public record OpenstackControlPlane(OpenstackLoadBalancer loadBalancer) {}

    /** The load balancer in front of a managed control plane on OpenStack. */
    public record OpenstackLoadBalancer(String name, String poolID) {}

    /** Machine placement in VMware Cloud Director. */
    public record VmwareCloudDirector(String vApp, String storageProfile) {}
}
