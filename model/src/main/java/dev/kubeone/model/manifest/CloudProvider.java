package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.ANNOTATION;
import static dev.kubeone.model.fields.TextCheck.HOSTNAME;
import static dev.kubeone.model.fields.TextCheck.LABEL_NAME;
import static dev.kubeone.model.fields.TextCheck.LABEL_VALUE;
import static dev.kubeone.model.fields.TextCheck.METADATA_KEY;
import static dev.kubeone.model.fields.TextCheck.NAMESPACE;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The cloud provider of the hosts. Exactly one provider block is non-null.
 *
 * @param aws Amazon Web Services.
 * @param azure Microsoft Azure. Requires {@code cloudConfig}.
 * @param digitalocean DigitalOcean.
 * @param gce Google Compute Engine.
 * @param hetzner Hetzner Cloud.
 * @param kubevirt KubeVirt virtual machines in another Kubernetes cluster.
 * @param nutanix Nutanix.
 * @param openstack OpenStack. Requires {@code cloudConfig}.
 * @param equinixmetal Equinix Metal.
 * @param vmwareCloudDirector VMware Cloud Director.
 * @param vsphere VMware vSphere. Requires {@code cloudConfig} and, for storage, {@code csiConfig}.
 * @param none Pre-existing hosts without cloud provider integration.
 * @param external Use an external cloud controller manager to initialize nodes.
 * @param disableBundledCSIDrivers Do not deploy the provider's CSI drivers.
 * @param cloudConfig Reference to the configuration of the provider's controllers, which contains credentials.
 * @param csiConfig Reference to the vSphere CSI driver configuration.
 * @param secretProviderClassName SecretProviderClass from which controllers read their credentials instead of a Secret.
 */
@RecordBuilder
@Block("provider")
public record CloudProvider(
        @Nullable Aws aws,
        @Nullable Provisioning azure,
        @Nullable Provisioning digitalocean,
        @Nullable Provisioning gce,
        @Nullable Hetzner hetzner,
        @Nullable Kubevirt kubevirt,
        @Field(like = "{}") @Nullable Plain nutanix,
        @Nullable Openstack openstack,
        @Field(like = "{}") @Nullable Plain equinixmetal,
        @Nullable VmwareCloudDirector vmwareCloudDirector,
        @Field(like = "{}") @Nullable Plain vsphere,
        @Field(like = "{}") @Nullable None none,

        @Field(
                or = "false",
                shown = "true for all providers except `equinixmetal`, `none` and `vmwareCloudDirector`",
                like = "true")
        boolean external,

        boolean disableBundledCSIDrivers,

        @Field(as = Form.SECRET, like = "file:/etc/kubeone/cloud.conf")
        String cloudConfig,

        @Field(as = Form.SECRET, like = "file:/etc/kubeone/csi.conf")
        String csiConfig,

        @Field(is = HOSTNAME, like = "credentials") String secretProviderClassName) {
    private static final Map<String, Function<CloudProvider, Object>> BLOCKS = blocks();

    /** The manifest names of all providers. */
    public static final List<String> NAMES = List.copyOf(BLOCKS.keySet());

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
    @Block("provider %s")
    public record Plain() {}

    /**
     * An empty field is not serialized, which keeps the digests of stored manifests.
     *
     * @param controlPlane Settings for provisioning the machines in {@code controlPlane.nodeSets}.
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @Block("provider %s")
    public record Provisioning(
            @Field(like = "{loadBalancer: {name: demo-kubeapi}}")
            Map<String, Object> controlPlane) {
        public Provisioning {
            controlPlane = controlPlane == null ? Map.of() : FreeForm.copyOf(controlPlane);
        }
    }

    /** Marks a cluster without a cloud provider. */
    @Block("no provider")
    public record None() {}

    /**
     * Unset fields are not serialized, which keeps the digests of stored manifests.
     *
     * @param region Region in which KubeOne provisions the control plane. Only addon templates read it.
     * @param controlPlane Settings for provisioning the machines in {@code controlPlane.nodeSets}.
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @Block("AWS")
    public record Aws(
            @Field(like = "eu-central-1") String region,
            @Nullable AwsControlPlane controlPlane) {}

    /** @param loadBalancer The load balancer in front of the control plane. */
    @Block("AWS control plane")
    public record AwsControlPlane(AwsLoadBalancer loadBalancer) {}

    /**
     * The network load balancer in front of a managed control plane on AWS.
     *
     * @param name Name of the load balancer.
     * @param internal Give the load balancer no public address.
     * @param securityGroupIDs Security groups of the load balancer.
     * @param tags Tags of the load balancer.
     */
    @Block("AWS load balancer")
    public record AwsLoadBalancer(
            @Field(like = "demo-kubeapi") String name,
            boolean internal,
            @Field(like = "[sg-0123456789abcdef0]") List<String> securityGroupIDs,
            @Field(like = "{team: a}") Map<String, String> tags) {
        public AwsLoadBalancer {
            securityGroupIDs = List.copyOf(securityGroupIDs);
            tags = Sorted.copyOf(tags);
        }
    }

    /**
     * @param networkID Name or ID of the private network.
     * @param controlPlane Settings for provisioning the machines in {@code controlPlane.nodeSets}.
     */
    @Block("Hetzner")
    public record Hetzner(
            @Field(like = "demo") String networkID,
            @Nullable HetznerControlPlane controlPlane) {}

    /** @param loadBalancer The load balancer in front of the control plane. */
    @Block("Hetzner control plane")
    public record HetznerControlPlane(HetznerLoadBalancer loadBalancer) {}

    /**
     * The load balancer in front of a managed control plane on Hetzner.
     *
     * @param name Name of the load balancer.
     * @param type Type of the load balancer.
     * @param location Location of the load balancer.
     * @param publicIP Assign a public IP address to the load balancer.
     * @param labels Labels of the load balancer.
     */
    @Block("Hetzner load balancer")
    public record HetznerLoadBalancer(
            @Field(shown = "`<cluster>-kubeapi`", like = "demo-kubeapi")
            String name,

            @Field(or = "lb11") String type,
            @Field(or = "nbg1") String location,
            @Field(or = "true") boolean publicIP,

            @Field(keys = METADATA_KEY, is = LABEL_VALUE, like = "{example.com/team: a}")
            Map<String, String> labels) {
        public HetznerLoadBalancer {
            labels = Sorted.copyOf(labels);
        }
    }

    /**
     * @param infraNamespace Namespace of the virtual machines in the infrastructure cluster.
     * @param zoneAndRegionEnabled Label nodes with the zone and region from the infrastructure cluster.
     * @param loadBalancerEnabled Create Services of type LoadBalancer in the infrastructure cluster.
     * @param controlPlane Settings for provisioning the machines in {@code controlPlane.nodeSets}.
     * @param storageClasses StorageClasses of the KubeVirt CSI operator.
     * @param volumeSnapshotClasses VolumeSnapshotClasses of the KubeVirt CSI operator.
     */
    @Block("KubeVirt")
    public record Kubevirt(
            @Field(is = NAMESPACE, required = true, like = "tenant-a")
            String infraNamespace,

            boolean zoneAndRegionEnabled,
            boolean loadBalancerEnabled,
            @Nullable KubevirtControlPlane controlPlane,

            @Field(like = "[{infraStorageClassName: standard}]")
            List<Map<String, Object>> storageClasses,

            @Field(like = "[{infraVolumeSnapshotClass: standard}]")
            List<Map<String, Object>> volumeSnapshotClasses) {
        public Kubevirt {
            storageClasses = copies(storageClasses);
            volumeSnapshotClasses = copies(volumeSnapshotClasses);
        }

        private static List<Map<String, Object>> copies(List<Map<String, Object>> classes) {
            return classes.stream().map(FreeForm::copyOf).toList();
        }
    }

    /** @param loadBalancer The service in front of the control plane. */
    @Block("KubeVirt control plane")
    public record KubevirtControlPlane(@Nullable KubevirtLoadBalancer loadBalancer) {}

    /**
     * The service in front of a managed control plane on KubeVirt.
     *
     * @param name Name of the service.
     * @param serviceType Type of the service.
     * @param annotations Annotations of the service.
     */
    @Block("KubeVirt load balancer")
    public record KubevirtLoadBalancer(
            @Field(is = LABEL_NAME, shown = "`<cluster>-kubeapi`, with dots replaced by dashes", like = "demo-kubeapi")
            String name,

            @Field(
                    oneOf = {"LoadBalancer", "NodePort", "ClusterIP"},
                    like = "LoadBalancer")
            String serviceType,

            @Field(keys = METADATA_KEY, is = ANNOTATION, like = "{example.com/pool: public}")
            Map<String, String> annotations) {
        public KubevirtLoadBalancer {
            annotations = Sorted.copyOf(annotations);
        }
    }

    /** @param controlPlane Settings for provisioning the machines in {@code controlPlane.nodeSets}. */
    @Block("OpenStack")
    public record Openstack(@Nullable OpenstackControlPlane controlPlane) {}

    /** @param loadBalancer The load balancer in front of the control plane. */
    @Block("OpenStack control plane")
    public record OpenstackControlPlane(OpenstackLoadBalancer loadBalancer) {}

    /**
     * The load balancer in front of a managed control plane on OpenStack.
     *
     * @param name Name of the load balancer.
     * @param poolID ID of the load balancer pool.
     */
    @Block("OpenStack load balancer")
    public record OpenstackLoadBalancer(
            @Field(shown = "`<cluster>-kube-apiserver`", like = "demo-kube-apiserver")
            String name,

            @Field(shown = "looked up by name", like = "8d4b5e0c-6f0e-4d0f-9a43-2f6c3c1b7e55")
            String poolID) {}

    /**
     * Machine placement in VMware Cloud Director.
     *
     * @param vApp The vApp that machines belong to.
     * @param storageProfile Storage profile for machine disks.
     */
    @Block("VMware Cloud Director")
    public record VmwareCloudDirector(
            @Field(shown = "the cluster name", like = "demo")
            String vApp,

            @Field(like = "Intermediate") String storageProfile) {}
}
