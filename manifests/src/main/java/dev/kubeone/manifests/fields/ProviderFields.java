package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.marker;
import static dev.kubeone.manifests.fields.Kinds.secret;
import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.CloudProviderBuilder;

/** Fields of {@link CloudProvider}. */
final class ProviderFields {

    static final Field<CloudProvider.Aws> AWS = Field.of("aws", ManagedControlPlaneFields.AWS, "Amazon Web Services.")
            .orNull();
    static final Field<CloudProvider.Plain> AZURE = plain("azure", "Microsoft Azure. Requires `cloudConfig`.");
    static final Field<CloudProvider.Plain> DIGITALOCEAN = plain("digitalocean", "DigitalOcean.");
    static final Field<CloudProvider.Plain> GCE = plain("gce", "Google Compute Engine.");
    static final Field<CloudProvider.Hetzner> HETZNER = Field.of(
                    "hetzner", ManagedControlPlaneFields.HETZNER, "Hetzner Cloud.")
            .orNull();
    static final Field<CloudProvider.Kubevirt> KUBEVIRT = Field.of(
                    "kubevirt",
                    ManagedControlPlaneFields.KUBEVIRT,
                    "KubeVirt virtual machines in another Kubernetes cluster.")
            .orNull();
    static final Field<CloudProvider.Plain> NUTANIX = plain("nutanix", "Nutanix.");
    static final Field<CloudProvider.Openstack> OPENSTACK = Field.of(
                    "openstack", ManagedControlPlaneFields.OPENSTACK, "OpenStack. Requires `cloudConfig`.")
            .orNull();
    static final Field<CloudProvider.Plain> EQUINIXMETAL = plain("equinixmetal", "Equinix Metal.");
    static final Field<String> VAPP = text("vApp", TextCheck.ANY, "The vApp that machines belong to.")
            .orDerived("the cluster name")
            .like("demo");
    static final Field<String> STORAGE_PROFILE = text(
                    "storageProfile", TextCheck.ANY, "Storage profile for machine disks.")
            .like("Intermediate");
    static final Field<CloudProvider.VmwareCloudDirector> VCD = Field.of(
                    "vmwareCloudDirector",
                    Kinds.shape(
                            "VMware Cloud Director",
                            v -> new CloudProvider.VmwareCloudDirector(v.get(VAPP), v.get(STORAGE_PROFILE)),
                            VAPP,
                            STORAGE_PROFILE),
                    "VMware Cloud Director.")
            .orNull();
    static final Field<CloudProvider.Plain> VSPHERE =
            plain("vsphere", "VMware vSphere. Requires `cloudConfig` and, for storage, `csiConfig`.");
    static final Field<CloudProvider.None> NONE = marker(
            "none", "no provider", CloudProvider.None::new, "Pre-existing hosts without cloud provider integration.");

    static final Field<Boolean> EXTERNAL = Field.of(
                    "external", Kinds.SWITCH, "Use an external cloud controller manager to initialize nodes.")
            .or(false, "true for all providers except `equinixmetal`, `none` and `vmwareCloudDirector`")
            .like("true");
    static final Field<Boolean> DISABLE_CSI =
            flag("disableBundledCSIDrivers", "Do not deploy the provider's CSI drivers.");
    static final Field<String> CLOUD_CONFIG = secret(
                    "cloudConfig",
                    "Reference to the configuration of the provider's controllers, which contains credentials.")
            .like("file:/etc/kubeone/cloud.conf");
    static final Field<String> CSI_CONFIG = secret("csiConfig", "Reference to the vSphere CSI driver configuration.")
            .like("file:/etc/kubeone/csi.conf");
    static final Field<String> SECRET_PROVIDER_CLASS = text(
                    "secretProviderClassName",
                    TextCheck.HOSTNAME,
                    "SecretProviderClass from which controllers read their credentials instead of a Secret.")
            .like("credentials");

    static final Shape<CloudProvider> SHAPE = Kinds.shape(
            "provider",
            v -> CloudProviderBuilder.builder()
                    .aws(v.get(AWS))
                    .azure(v.get(AZURE))
                    .digitalocean(v.get(DIGITALOCEAN))
                    .gce(v.get(GCE))
                    .hetzner(v.get(HETZNER))
                    .kubevirt(v.get(KUBEVIRT))
                    .nutanix(v.get(NUTANIX))
                    .openstack(v.get(OPENSTACK))
                    .equinixmetal(v.get(EQUINIXMETAL))
                    .vmwareCloudDirector(v.get(VCD))
                    .vsphere(v.get(VSPHERE))
                    .none(v.get(NONE))
                    .external(v.get(EXTERNAL))
                    .disableBundledCSIDrivers(v.get(DISABLE_CSI))
                    .cloudConfig(v.get(CLOUD_CONFIG))
                    .csiConfig(v.get(CSI_CONFIG))
                    .secretProviderClassName(v.get(SECRET_PROVIDER_CLASS))
                    .build(),
            AWS,
            AZURE,
            DIGITALOCEAN,
            GCE,
            HETZNER,
            KUBEVIRT,
            NUTANIX,
            OPENSTACK,
            EQUINIXMETAL,
            VCD,
            VSPHERE,
            NONE,
            EXTERNAL,
            DISABLE_CSI,
            CLOUD_CONFIG,
            CSI_CONFIG,
            SECRET_PROVIDER_CLASS);

    private static Field<CloudProvider.Plain> plain(String name, String meaning) {
        return marker(name, "provider " + name, CloudProvider.Plain::new, meaning);
    }

    private ProviderFields() {}
}
