package dev.kubeone.steps.index;

import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.addons.ApplyAddons;
import dev.kubeone.steps.addons.ApplyComponent;
import dev.kubeone.steps.addons.RemoveComponents;
import dev.kubeone.steps.balancer.BalancerFiles;
import dev.kubeone.steps.balancer.ConfigureBalancer;
import dev.kubeone.steps.bundle.HostStock;
import dev.kubeone.steps.bundle.PushImages;
import dev.kubeone.steps.bundle.PushPackages;
import dev.kubeone.steps.cloud.PublishCredentials;
import dev.kubeone.steps.controlplane.ApiServer;
import dev.kubeone.steps.dns.RestoreAddons;
import dev.kubeone.steps.encryption.DecryptSecrets;
import dev.kubeone.steps.encryption.EncryptSecrets;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.files.CustomFiles;
import dev.kubeone.steps.hardening.HardenHost;
import dev.kubeone.steps.helm.ApplyHelmRelease;
import dev.kubeone.steps.helm.UninstallHelmReleases;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.kubelet.ConfigureKubelet;
import dev.kubeone.steps.kubelet.RecordFiles;
import dev.kubeone.steps.kubelet.RestoreFiles;
import dev.kubeone.steps.machines.MachineDeployments;
import dev.kubeone.steps.machines.PublishMachineCredentials;
import dev.kubeone.steps.network.RenewPodRange;
import dev.kubeone.steps.nodes.RegisterNode;
import dev.kubeone.steps.nodes.SetNodeMetadata;
import dev.kubeone.steps.os.InstallPrograms;
import dev.kubeone.steps.os.OperatingSystem;
import dev.kubeone.steps.packages.KubernetesPackages;
import dev.kubeone.steps.packages.PackageRepositories;
import dev.kubeone.steps.pki.ApproveServingCertificate;
import dev.kubeone.steps.pki.PublishCertificates;
import dev.kubeone.steps.pki.RenewCertificates;
import dev.kubeone.steps.pki.RenewExpiredCertificates;
import dev.kubeone.steps.pki.RenewKubeletCertificate;
import dev.kubeone.steps.pki.TrustCertificates;
import dev.kubeone.steps.pki.TrustedCertificates;
import dev.kubeone.steps.runtime.ContainerdFeature;
import dev.kubeone.steps.services.ConfigureKubeProxy;
import dev.kubeone.steps.services.SwitchKubeProxy;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.upkeep.ControlPlaneUpkeep;
import dev.kubeone.steps.watchdog.ConfigureWatchdog;
import java.util.List;
import java.util.stream.Stream;

/** The list of all features, in the order in which they are applied. */
public final class FeatureIndex {
    private static final List<Feature> OWN = List.of(
            new OperatingSystem(),
            new Feature("trusted-authorities", DriftKind.os, "additional CAs that hosts and pods trust")
                    .add(HostPhase.PREPARE, new TrustCertificates())
                    .add(new PublishCertificates())
                    .observe(TrustedCertificates.PATH),
            new Feature("bundled-packages", DriftKind.repositories, "the packages of the bundle, on each host")
                    .add(HostPhase.PREPARE, new PushPackages())
                    .observe(HostStock.MARKER),

            // After the proxy and the CAs, which the download needs.
            new Feature("required-tools", DriftKind.os, "tools that minimal images lack, such as tar")
                    .add(HostPhase.PREPARE, new InstallPrograms()),
            new PackageRepositories(),
            new Feature(
                            "built-in-endpoint",
                            DriftKind.files,
                            "keepalived and haproxy on the control planes, if there is a virtual IP")
                    .add(HostPhase.PREPARE, new ConfigureBalancer())
                    .observe(
                            BalancerFiles.HAPROXY,
                            BalancerFiles.KEEPALIVED,
                            BalancerFiles.HAPROXY_UNIT,
                            BalancerFiles.KEEPALIVED_UNIT),
            new Feature(
                            "api-watchdog",
                            DriftKind.files,
                            "a service that disconnects the clients of a failed API server")
                    .add(HostPhase.PREPARE, new ConfigureWatchdog())
                    .observe(ConfigureWatchdog.SCRIPT, ConfigureWatchdog.UNIT),
            new ControlPlaneUpkeep(),
            new ContainerdFeature(),
            new Feature("bundled-images", DriftKind.packages, "the images of the bundle, pinned on each host")
                    .add(HostPhase.PREPARE, new PushImages()),
            new CustomFiles(),
            new KubernetesPackages(),
            new Feature("kubelets", DriftKind.files, "per-host kubelet settings")
                    .add(HostPhase.PREPARE, new ConfigureKubelet())
                    .observe(KubeletSettings.DEFAULTS_PATH, KubeletSettings.PATH),
            new Feature(
                            "kubelet-certificates",
                            DriftKind.certificates,
                            "kubelet client and serving certificates signed by the cluster CA")
                    // The client certificate is first, because the kubelet needs it to request a serving certificate.
                    .add(HostPhase.MEMBER, new RenewKubeletCertificate(), new ApproveServingCertificate()),
            new Feature(
                            "static-files",
                            DriftKind.files,
                            "static pods, kubelet configuration, units and file modes as created by kubeadm and the packages")
                    .add(HostPhase.RESTORE, new RestoreFiles()),
            new ApiServer(),
            new Feature(
                            "certificates",
                            DriftKind.certificates,
                            "control plane certificates, renewed before they expire and valid for all API endpoint names")
                    .add(HostPhase.TRUST, new RenewExpiredCertificates())
                    .add(HostPhase.CONTROL_PLANE, new RenewCertificates()),
            new Feature("secrets-encryption", DriftKind.files, "Secrets encrypted in etcd")
                    .add(HostPhase.BEFORE_CONTROL_PLANES, new DecryptSecrets())
                    .add(HostPhase.AFTER_CONTROL_PLANES, new EncryptSecrets()),
            new Feature(
                            "cis-hardening",
                            DriftKind.files,
                            "the file modes and ownership of the CIS benchmark, if enabled")
                    .add(HostPhase.MEMBER, new HardenHost()),
            new Feature(
                            "file-record",
                            DriftKind.files,
                            "a baseline of Kubernetes files, used to detect and revert changes")
                    .add(HostPhase.MEMBER, new RecordFiles()),
            new Feature(
                            "node-metadata",
                            DriftKind.labels,
                            "Node objects with their labels, annotations and taints, and pods in their node's pod CIDR")
                    .add(HostPhase.MEMBER, new RegisterNode(), new SetNodeMetadata(), new RenewPodRange()),
            new Feature(
                            RestoreAddons.NAME,
                            DriftKind.addons,
                            "CoreDNS, kube-proxy and the kubeadm ConfigMaps, restored if they are deleted")
                    .add(HostPhase.MEMBER, new RestoreAddons()),
            Feature.ofAddons(
                            ConfigureKubeProxy.NAME,
                            "kube-proxy in the mode that the manifest specifies",
                            new ConfigureKubeProxy())
                    .add(HostPhase.MEMBER, new SwitchKubeProxy()),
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
