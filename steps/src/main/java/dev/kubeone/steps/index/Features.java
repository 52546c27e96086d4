package dev.kubeone.steps.index;

import dev.kubeone.steps.addons.EmbeddedComponent;
import dev.kubeone.steps.addons.UserAddons;
import dev.kubeone.steps.cloud.CloudSecrets;
import dev.kubeone.steps.controlplane.ApiServer;
import dev.kubeone.steps.dns.DefaultAddons;
import dev.kubeone.steps.encryption.SecretsEncryption;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.feature.Phase;
import dev.kubeone.steps.helm.HelmReleases;
import dev.kubeone.steps.kubelet.FileRecord;
import dev.kubeone.steps.kubelet.HostKubelet;
import dev.kubeone.steps.kubelet.StaticFiles;
import dev.kubeone.steps.machines.MachineDeployments;
import dev.kubeone.steps.machines.MachineSecrets;
import dev.kubeone.steps.nodes.NodeMetadata;
import dev.kubeone.steps.os.OperatingSystem;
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
import java.util.List;
import java.util.stream.Stream;

/** The one list of what a cluster has, in the order in which it is made so. */
public final class Features {
    private static final List<Feature> OWN = List.of(
            new OperatingSystem(),
            new TrustedAuthorities(),
            new PackageRepositories(),
            new Containerd(),
            new KubernetesPackages(),
            new HostKubelet(),
            new KubeletCertificates(),
            new StaticFiles(),
            new ApiServer(),
            new Certificates(),
            new SecretsEncryption(),
            new FileRecord(),
            new NodeMetadata(),
            new DefaultAddons(),
            new ServiceProxy(),
            new CloudSecrets(),
            new MachineSecrets());

    /**
     * Components come behind those: they need all the rest. The operator's own addons may need kinds that components define.
     * What is not wanted goes when its successor is there. Machines are last: a component makes them, and others make them
     * Ready.
     */
    public static final List<Feature> ALL = Stream.of(
                    OWN.stream(),
                    EmbeddedComponent.all(),
                    Stream.of(new UserAddons(), new HelmReleases(), new UnwantedComponents(), new MachineDeployments()))
            .flatMap(features -> features)
            .toList();

    private Features() {}

    /** The steps of all features that have their turn in a phase. */
    public static List<HostStep<?>> onHosts(Phase phase) {
        return ALL.stream()
                .flatMap(feature -> feature.onHosts().stream())
                .filter(placed -> placed.phase() == phase)
                .map(OnHost::step)
                .toList();
    }

    /** The steps of all features on the cluster as a whole. */
    public static List<ClusterStep<?>> onCluster() {
        return ALL.stream().flatMap(feature -> feature.onCluster().stream()).toList();
    }

    /** The steps of all features on machines that the cluster makes itself. */
    public static List<ClusterStep<?>> onMachines() {
        return ALL.stream().flatMap(feature -> feature.onMachines().stream()).toList();
    }

    /** Every step of every feature. */
    public static Stream<Step<?>> steps() {
        return ALL.stream()
                .flatMap(feature -> Stream.of(
                                feature.onHosts().stream().map(OnHost::step),
                                feature.onCluster().stream(),
                                feature.onMachines().stream())
                        .flatMap(steps -> steps));
    }
}
