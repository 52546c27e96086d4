package dev.kubeone.steps.index;

import dev.kubeone.steps.addons.EmbeddedComponent;
import dev.kubeone.steps.addons.UserAddons;
import dev.kubeone.steps.balancer.BuiltInEndpoint;
import dev.kubeone.steps.bundle.BundledImages;
import dev.kubeone.steps.bundle.BundledPackages;
import dev.kubeone.steps.cloud.CloudSecrets;
import dev.kubeone.steps.controlplane.ApiServer;
import dev.kubeone.steps.dns.DefaultAddons;
import dev.kubeone.steps.encryption.SecretsEncryption;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.files.CustomFiles;
import dev.kubeone.steps.hardening.CisHardening;
import dev.kubeone.steps.helm.HelmReleases;
import dev.kubeone.steps.kubelet.FileRecord;
import dev.kubeone.steps.kubelet.HostKubelet;
import dev.kubeone.steps.kubelet.StaticFiles;
import dev.kubeone.steps.machines.MachineDeployments;
import dev.kubeone.steps.machines.MachineSecrets;
import dev.kubeone.steps.nodes.NodeMetadata;
import dev.kubeone.steps.os.OperatingSystem;
import dev.kubeone.steps.os.RequiredTools;
import dev.kubeone.steps.packages.KubernetesPackages;
import dev.kubeone.steps.packages.PackageRepositories;
import dev.kubeone.steps.pki.Certificates;
import dev.kubeone.steps.pki.KubeletCertificates;
import dev.kubeone.steps.pki.TrustedAuthorities;
import dev.kubeone.steps.runtime.Containerd;
import dev.kubeone.steps.services.ServiceProxy;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.upkeep.ControlPlaneUpkeep;
import dev.kubeone.steps.watchdog.ApiWatchdog;
import java.util.List;
import java.util.stream.Stream;

/** The list of all features, in the order in which they are applied. */
public final class Features {
    private static final List<Feature> OWN = List.of(
            new OperatingSystem(),
            new TrustedAuthorities(),
            new BundledPackages(),
            new RequiredTools(),
            new PackageRepositories(),
            new BuiltInEndpoint(),
            new ApiWatchdog(),
            new ControlPlaneUpkeep(),
            new Containerd(),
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
            new ServiceProxy(),
            new CloudSecrets(),
            new MachineSecrets());

    /**
     * Components depend on the core features, and user addons may need CRDs from components. Obsolete objects are
     * removed after their replacements exist. Machines are last, because they need components to be created and to
     * become Ready.
     */
    public static final List<Feature> ALL = Stream.of(
                    OWN.stream(),
                    EmbeddedComponent.all(),
                    Stream.of(new UserAddons(), new HelmReleases(), new UnwantedComponents(), new MachineDeployments()))
            .flatMap(features -> features)
            .toList();

    private Features() {}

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
