package dev.kubeone.steps.index;

import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.steps.addons.ApplyAddons;
import dev.kubeone.steps.addons.ApplyComponent;
import dev.kubeone.steps.addons.RemoveComponents;
import dev.kubeone.steps.balancer.BuiltInEndpoint;
import dev.kubeone.steps.bundle.BundledImages;
import dev.kubeone.steps.bundle.BundledPackages;
import dev.kubeone.steps.cloud.PublishCredentials;
import dev.kubeone.steps.controlplane.ApiServer;
import dev.kubeone.steps.dns.DefaultAddons;
import dev.kubeone.steps.encryption.SecretsEncryption;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.files.CustomFiles;
import dev.kubeone.steps.hardening.CisHardening;
import dev.kubeone.steps.helm.ApplyHelmRelease;
import dev.kubeone.steps.helm.UninstallHelmReleases;
import dev.kubeone.steps.kubelet.FileRecord;
import dev.kubeone.steps.kubelet.HostKubelet;
import dev.kubeone.steps.kubelet.StaticFiles;
import dev.kubeone.steps.machines.MachineDeployments;
import dev.kubeone.steps.machines.PublishMachineCredentials;
import dev.kubeone.steps.nodes.NodeMetadata;
import dev.kubeone.steps.os.OperatingSystem;
import dev.kubeone.steps.os.RequiredTools;
import dev.kubeone.steps.packages.KubernetesPackages;
import dev.kubeone.steps.packages.PackageRepositories;
import dev.kubeone.steps.pki.Certificates;
import dev.kubeone.steps.pki.KubeletCertificates;
import dev.kubeone.steps.pki.TrustedAuthorities;
import dev.kubeone.steps.runtime.ContainerdFeature;
import dev.kubeone.steps.services.ConfigureKubeProxy;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.upkeep.ControlPlaneUpkeep;
import dev.kubeone.steps.watchdog.ApiWatchdog;
import java.util.List;
import java.util.stream.Stream;

/** The list of all features, in the order in which they are applied. */
public final class FeatureIndex {
    private static final List<Feature> OWN = List.of(
            new OperatingSystem(),
            new TrustedAuthorities(),
            new BundledPackages(),
            new RequiredTools(),
            new PackageRepositories(),
            new BuiltInEndpoint(),
            new ApiWatchdog(),
            new ControlPlaneUpkeep(),
            new ContainerdFeature(),
            new BundledImages(),
            new CustomFiles(),
            new KubernetesPackages(),
            new HostKubelet(),
            new KubeletCertificates(),
            new StaticFiles(),
            new ApiServer(),
            new Certificates(),
            new SecretsEncryption(),
            new CisHardening(),
            new FileRecord(),
            new NodeMetadata(),
            new DefaultAddons(),
            Feature.ofAddons(
                    ConfigureKubeProxy.NAME,
                    "kube-proxy in the mode that the manifest specifies",
                    new ConfigureKubeProxy()),
            Feature.ofAddons(
                    "cloud-credentials",
                    "credentials for the cloud provider's controllers, as Secrets",
                    new PublishCredentials()),
            Feature.ofAddons(
                    "machine-credentials",
                    "the provider's credentials for machine-controller, and those of registries for its machines, as Secrets",
                    new PublishMachineCredentials()));

    /**
     * Components depend on the core features, and user addons may need CRDs from components. Obsolete objects are
     * removed after their replacements exist. Machines are last, because they need components to be created and to
     * become Ready.
     */
    public static final List<Feature> ALL = Stream.of(
                    OWN.stream(),
                    ComponentCatalog.bundled().components().stream()
                            .map(component -> Feature.ofAddons(
                                    component.name(), component.gives(), new ApplyComponent(component))),
                    Stream.of(
                            Feature.ofAddons(
                                    "user-addons",
                                    "the manifests in the addons directory",
                                    ApplyAddons.beforeReleases()),
                            Feature.ofAddons(
                                    "helm-releases",
                                    "the manifest's Helm releases, and the addons that depend on them",
                                    new ApplyHelmRelease(),
                                    ApplyAddons.afterReleases()),
                            Feature.ofAddons(
                                    "unwanted-components",
                                    "a cluster without the components, addons and Helm releases that were removed from the manifest, except for user data",
                                    new RemoveComponents(),
                                    new UninstallHelmReleases()),
                            new MachineDeployments()))
            .flatMap(features -> features)
            .toList();

    private FeatureIndex() {}

    /** Returns the host steps of all features for a phase. */
    public static List<HostStep<?>> onHosts(HostPhase phase) {
        return ALL.stream()
                .flatMap(feature -> feature.onHosts().stream())
                .filter(placed -> placed.phase() == phase)
                .map(OnHost::step)
                .toList();
    }

    /** Returns the cluster-wide steps of all features. */
    public static List<ClusterStep<?>> onCluster() {
        return ALL.stream().flatMap(feature -> feature.onCluster().stream()).toList();
    }

    /** Returns the MachineDeployment steps of all features. */
    public static List<ClusterStep<?>> onMachines() {
        return ALL.stream().flatMap(feature -> feature.onMachines().stream()).toList();
    }

    public static List<Step<?>> steps() {
        return ALL.stream()
                .<Step<?>>flatMap(feature -> Stream.of(
                                feature.onHosts().stream().map(OnHost::step),
                                feature.onCluster().stream(),
                                feature.onMachines().stream())
                        .flatMap(steps -> steps))
                .toList();
    }
}
