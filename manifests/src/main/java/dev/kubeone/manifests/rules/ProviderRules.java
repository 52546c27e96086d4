package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Set;

/** Rules about the cloud provider. */
final class ProviderRules {
    private static final String CLOUD_PROVIDER = "cloudProvider";
    private static final Set<String> NEEDING = Set.of("azure", "openstack", "vsphere");

    static final List<Rule> ALL = List.of(
            new Rule(
                    "ExactlyOneProvider",
                    "`cloudProvider` must specify exactly one provider.",
                    List.of("cloudProvider"),
                    ProviderRules::exactlyOneProvider),
            new Rule(
                    "CloudConfigGiven",
                    "The azure, openstack and vsphere providers require `cloudProvider.cloudConfig`.",
                    List.of(
                            "cloudProvider.cloudConfig",
                            "cloudProvider.azure",
                            "cloudProvider.openstack",
                            "cloudProvider.vsphere"),
                    ProviderRules::cloudConfigGiven),
            new Rule(
                    "CsiConfigGiven",
                    "The vsphere provider requires `cloudProvider.csiConfig` unless `disableBundledCSIDrivers` is set.",
                    List.of(
                            "cloudProvider.csiConfig",
                            "cloudProvider.vsphere",
                            "cloudProvider.disableBundledCSIDrivers"),
                    ProviderRules::csiConfigGiven),
            new Rule(
                    "CsiConfigOnlyForVsphere",
                    "`cloudProvider.csiConfig` is supported only for the vsphere provider.",
                    List.of("cloudProvider.csiConfig"),
                    ProviderRules::csiConfigOnlyForVsphere),
            new Rule(
                    "CsiConfigOrNoDriver",
                    "`cloudProvider.csiConfig` and `disableBundledCSIDrivers` are mutually exclusive.",
                    List.of("cloudProvider.csiConfig", "cloudProvider.disableBundledCSIDrivers"),
                    ProviderRules::csiConfigOrNoDriver),
            new Rule(
                    "HetznerNetworkGiven",
                    "`cloudProvider.hetzner.controlPlane` requires `cloudProvider.hetzner.networkID`.",
                    List.of("cloudProvider.hetzner.networkID", "cloudProvider.hetzner.controlPlane"),
                    ProviderRules::hetznerNetworkGiven),
            new Rule(
                    "NoExternalDirector",
                    "vmwareCloudDirector does not support `cloudProvider.external`.",
                    List.of("cloudProvider.external"),
                    ProviderRules::noExternalDirector));

    private ProviderRules() {}

    /** The provider must be set explicitly. */
    private static void exactlyOneProvider(KubeOneCluster cluster, Diagnostics diagnostics) {
        List<String> named = cluster.cloudProvider().named();
        if (named.isEmpty() && !diagnostics.unreadWithin(CLOUD_PROVIDER)) {
            diagnostics.problem(
                    CLOUD_PROVIDER,
                    "exactly one provider must be set",
                    "For hosts without a cloud provider, set none: {}");
        }
        for (String other : named.subList(Math.min(1, named.size()), named.size())) {
            diagnostics.problem(
                    CLOUD_PROVIDER + "." + other, "cannot be combined with " + named.get(0), "Set only one provider");
        }
    }

    /** The controllers of these providers do not start without a cloud config. */
    private static void cloudConfigGiven(KubeOneCluster cluster, Diagnostics diagnostics) {
        CloudProvider provider = cluster.cloudProvider();
        boolean given = !provider.cloudConfig().isEmpty() || diagnostics.unread("cloudProvider.cloudConfig");
        if (NEEDING.contains(provider.name()) && !given) {
            diagnostics.problem(
                    "cloudProvider." + provider.name(),
                    "requires cloudProvider.cloudConfig",
                    "Set it to env:NAME or file:PATH");
        }
    }

    /** The vSphere CSI driver does not start without its configuration. */
    private static void csiConfigGiven(KubeOneCluster cluster, Diagnostics diagnostics) {
        CloudProvider provider = cluster.cloudProvider();
        boolean needed =
                provider.name().equals("vsphere") && provider.external() && !provider.disableBundledCSIDrivers();
        boolean given = !provider.csiConfig().isEmpty() || diagnostics.unread("cloudProvider.csiConfig");
        if (needed && !given) {
            diagnostics.problem(
                    "cloudProvider.vsphere",
                    "requires cloudProvider.csiConfig",
                    "Set it to env:NAME or file:PATH, or set disableBundledCSIDrivers");
        }
    }

    /** Only the vSphere CSI driver reads {@code csiConfig}. */
    private static void csiConfigOnlyForVsphere(KubeOneCluster cluster, Diagnostics diagnostics) {
        CloudProvider provider = cluster.cloudProvider();
        if (!provider.csiConfig().isEmpty() && !provider.named().isEmpty() && provider.vsphere() == null) {
            diagnostics.problem("cloudProvider.csiConfig", "is supported only for vsphere", "Remove the field");
        }
    }

    /** Configuring a CSI driver that is not deployed is most likely a mistake. */
    private static void csiConfigOrNoDriver(KubeOneCluster cluster, Diagnostics diagnostics) {
        CloudProvider provider = cluster.cloudProvider();
        if (!provider.csiConfig().isEmpty() && provider.disableBundledCSIDrivers()) {
            diagnostics.problem(
                    "cloudProvider.csiConfig",
                    "has no effect because disableBundledCSIDrivers is set",
                    "Remove one of them");
        }
    }

    /** Control plane machines on Hetzner are attached to a private network. */
    private static void hetznerNetworkGiven(KubeOneCluster cluster, Diagnostics diagnostics) {
        CloudProvider.Hetzner hetzner = cluster.cloudProvider().hetzner();
        if (hetzner != null
                && hetzner.controlPlane() != null
                && hetzner.networkID().isEmpty()
                && !diagnostics.unread("cloudProvider.hetzner.networkID")) {
            diagnostics.problem(
                    "cloudProvider.hetzner",
                    "controlPlane requires networkID",
                    "Set it to the name or ID of the private network");
        }
    }

    /** VMware Cloud Director has no cloud controller manager. */
    private static void noExternalDirector(KubeOneCluster cluster, Diagnostics diagnostics) {
        CloudProvider provider = cluster.cloudProvider();
        if (provider.name().equals("vmwareCloudDirector") && provider.external()) {
            diagnostics.problem(
                    "cloudProvider.external",
                    "vmwareCloudDirector has no external cloud controller manager",
                    "Remove the field");
        }
    }
}
