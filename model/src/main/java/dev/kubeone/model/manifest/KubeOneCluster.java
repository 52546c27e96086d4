package dev.kubeone.model.manifest;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The desired state of a cluster: a {@code kubeone.k8c.io/v1beta2} {@code KubeOneCluster} document with defaults
 * applied.
 */
@RecordBuilder
public record KubeOneCluster(
        String apiVersion,
        String kind,
        String name,
        ControlPlane controlPlane,
        StaticWorkers staticWorkers,
        ApiEndpoint apiEndpoint,
        CloudProvider cloudProvider,
        Versions versions,
        ContainerRuntime containerRuntime,
        ClusterNetwork clusterNetwork,
        Proxy proxy,
        Addons addons,
        SystemPackages systemPackages,
        RegistryConfiguration registryConfiguration,
        Features features,
        PackageSources packageSources,
        KubeletConfig kubeletConfig,
        List<DynamicWorker> dynamicWorkers,
        MachineController machineController,
        OperatingSystemManager operatingSystemManager,
        String caBundle,
        CertificateAuthority certificateAuthority,
        List<HelmRelease> helmReleases,
        LoggingConfig loggingConfig,
        TlsCipherSuites tlsCipherSuites,
        ControlPlaneComponents controlPlaneComponents,
        DrainPolicy drain,
        UpgradePolicy upgrade,
        HostPolicy hostPolicy,
        Journald journald,
        Kubeadm kubeadm,
        List<CustomFile> files,
        Hooks hooks,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> backupRecipients,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String site) {
    public KubeOneCluster {
        // These fields are absent in histories of older versions.
        kubeletConfig = kubeletConfig == null ? KubeletConfig.DEFAULTS : kubeletConfig;
        dynamicWorkers = dynamicWorkers == null ? List.of() : List.copyOf(dynamicWorkers);
        machineController = machineController == null ? new MachineController(null) : machineController;
        operatingSystemManager =
                operatingSystemManager == null ? new OperatingSystemManager(null, false) : operatingSystemManager;
        caBundle = caBundle == null ? "" : caBundle;
        certificateAuthority = certificateAuthority == null ? CertificateAuthority.DEFAULTS : certificateAuthority;
        helmReleases = helmReleases == null ? List.of() : List.copyOf(helmReleases);
        loggingConfig = loggingConfig == null ? LoggingConfig.DEFAULTS : loggingConfig;
        tlsCipherSuites = tlsCipherSuites == null ? TlsCipherSuites.DEFAULTS : tlsCipherSuites;
        controlPlaneComponents =
                controlPlaneComponents == null ? ControlPlaneComponents.DEFAULTS : controlPlaneComponents;
        drain = drain == null ? DrainPolicy.DEFAULT : drain;
        upgrade = upgrade == null ? UpgradePolicy.DEFAULT : upgrade;
        hostPolicy = hostPolicy == null ? HostPolicy.DEFAULT : hostPolicy;
        journald = journald == null ? Journald.DEFAULTS : journald;
        kubeadm = kubeadm == null ? Kubeadm.DEFAULTS : kubeadm;
        files = files == null ? List.of() : List.copyOf(files);
        hooks = hooks == null ? Hooks.NONE : hooks;
        backupRecipients = backupRecipients == null ? List.of() : List.copyOf(backupRecipients);
        site = site == null ? "" : site;
    }

    public KubeOneCluster withHosts(ControlPlane controlPlane, StaticWorkers staticWorkers) {
        return toBuilder()
                .controlPlane(controlPlane)
                .staticWorkers(staticWorkers)
                .build();
    }

    /** Returns a copy in which the hosts that this manifest lacks follow its own control planes. */
    public KubeOneCluster withMoreControlPlanes(List<HostConfig> more) {
        var all = new ArrayList<>(controlPlane.hosts());
        for (var host : more) {
            if (!hasMachine(host) && all.stream().noneMatch(host::sameMachine)) {
                all.add(host.toBuilder().isLeader(false).build());
            }
        }
        return withHosts(new ControlPlane(all, controlPlane.nodeSets()), staticWorkers);
    }

    /** Whether a host in any role is this machine. */
    public boolean hasMachine(HostConfig host) {
        return hosts().stream().anyMatch(host::sameMachine);
    }

    public KubeOneCluster with(Features other) {
        return toBuilder().features(other).build();
    }

    public KubeOneClusterBuilder toBuilder() {
        return KubeOneClusterBuilder.builder(this);
    }

    /** Returns the control planes followed by the static workers, in manifest order. */
    public List<HostConfig> hosts() {
        return Stream.concat(controlPlane.hosts().stream(), staticWorkers.hosts().stream())
                .toList();
    }

    /** Whether a host has this hostname or address. */
    public boolean hasHost(String name) {
        return hosts().stream().anyMatch(host -> host.isCalled(name));
    }

    /** Returns the control plane that initializes the cluster: the one marked as leader, otherwise the first. */
    public HostConfig leader() {
        return controlPlane.hosts().stream()
                .filter(HostConfig::isLeader)
                .findFirst()
                .orElseGet(() -> controlPlane.hosts().get(0));
    }

    /** Returns the {@code host:port} that clients and nodes use to reach the API server. */
    public String controlPlaneEndpoint() {
        return apiEndpoint.host() + ":" + apiEndpoint.port();
    }
}
