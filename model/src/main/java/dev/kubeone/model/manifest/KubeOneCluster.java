package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.AGE_RECIPIENT;
import static dev.kubeone.model.fields.TextCheck.CERTIFICATES;
import static dev.kubeone.model.fields.TextCheck.CLUSTER_NAME;
import static dev.kubeone.model.fields.TextCheck.LABEL_NAME;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The desired state of a cluster: a {@code kubeone.k8c.io/v1beta2} {@code KubeOneCluster} document with defaults
 * applied.
 *
 * @param apiVersion Version of the manifest format.
 * @param kind Kind of the document.
 * @param name Name of the cluster.
 * @param controlPlane Hosts that run the control plane and etcd.
 * @param staticWorkers Pre-existing worker hosts.
 * @param apiEndpoint Endpoint that clients and nodes use to reach the API server.
 * @param cloudProvider Cloud provider of the hosts. Exactly one must be set.
 * @param versions Versions to install.
 * @param containerRuntime Container runtime settings.
 * @param clusterNetwork Cluster network settings.
 * @param proxy Proxy settings for the hosts.
 * @param addons Built-in and user-provided Kubernetes manifests to apply.
 * @param systemPackages Package repository settings.
 * @param registryConfiguration Overrides the registry for all images.
 * @param features Optional cluster features.
 * @param packageSources Download locations for packages and binaries. Not available in KubeOne.
 * @param kubeletConfig Kubelet settings for all hosts. Per-host settings take precedence.
 * @param dynamicWorkers Workers provisioned by machine-controller.
 * @param machineController machine-controller settings.
 * @param operatingSystemManager operating-system-manager settings.
 * @param caBundle Deprecated. Use {@code certificateAuthority.bundle}.
 * @param certificateAuthority Trusted CA certificates and the validity periods of cluster certificates.
 * @param helmReleases Helm releases to manage, deployed in the order listed.
 * @param loggingConfig Container log rotation settings.
 * @param tlsCipherSuites TLS cipher suites per component.
 * @param controlPlaneComponents Settings for control plane components.
 * @param drain Controls how nodes are drained before maintenance. Not available in KubeOne.
 * @param upgrade Controls how upgrades, patches and reboots are rolled out. Not available in KubeOne.
 * @param hostPolicy Controls how host configuration that conflicts with Kubernetes is handled. Not available in KubeOne.
 * @param journald Settings of systemd-journald on the hosts.
 * @param kubeadm Settings of kubeadm itself. Not available in KubeOne.
 * @param files Files to write on control planes and static workers. Not available in KubeOne.
 * @param hooks Scripts and Jobs that run around the drain of each node. Not available in KubeOne.
 * @param backupRecipients Public keys for which backups are encrypted. If empty, the cluster keeps those that it has. Not available
 *     in KubeOne.
 * @param site Site whose workers manage the cluster, as in their {@code KUBEONE_SITE}. Not available in KubeOne.
 */
@RecordBuilder
@Block("manifest")
public record KubeOneCluster(
        @Field(oneOf = KubeOneCluster.API_VERSION, required = true, like = KubeOneCluster.API_VERSION)
        String apiVersion,

        @Field(oneOf = KubeOneCluster.KIND, required = true, like = KubeOneCluster.KIND)
        String kind,

        @Field(is = CLUSTER_NAME, required = true, like = "demo")
        String name,

        @Field(required = true) ControlPlane controlPlane,
        StaticWorkers staticWorkers,
        ApiEndpoint apiEndpoint,
        @Field(like = "{none: {}}") CloudProvider cloudProvider,

        @Field(required = true, like = "{kubernetes: " + Field.DEFAULT_VERSION + "}")
        Versions versions,

        ContainerRuntime containerRuntime,
        ClusterNetwork clusterNetwork,
        Proxy proxy,
        Addons addons,

        @Field(or = "{configureRepositories: true}", shown = "`{configureRepositories: true}`")
        SystemPackages systemPackages,

        RegistryConfiguration registryConfiguration,
        Features features,
        PackageSources packageSources,
        KubeletConfig kubeletConfig,
        List<DynamicWorker> dynamicWorkers,
        MachineController machineController,
        OperatingSystemManager operatingSystemManager,
        @Field(is = CERTIFICATES, as = Form.LINES) String caBundle,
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

        @Field(is = AGE_RECIPIENT, like = "[age1ydj97npncsx472cq0729qts2xlz7lkagfnfvcatv560xrtrp33ys9wzmh4]")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> backupRecipients,

        @Field(is = LABEL_NAME, like = "berlin") @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String site) {
    public static final String API_VERSION = "kubeone.k8c.io/v1beta2";
    public static final String KIND = "KubeOneCluster";

    public KubeOneCluster {
        dynamicWorkers = List.copyOf(dynamicWorkers);
        helmReleases = List.copyOf(helmReleases);
        files = List.copyOf(files);
        backupRecipients = List.copyOf(backupRecipients);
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
