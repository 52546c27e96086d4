package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.text;
import static dev.kubeone.manifests.fields.Kinds.texts;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.rules.KubernetesVersion;
import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Block;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Values;
import dev.kubeone.manifests.schema.WholeNumber;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.CertificateAuthority;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.ContainerRuntime;
import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.DrainPolicy;
import dev.kubeone.model.manifest.DynamicWorker;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.HostPolicy;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeletConfig;
import dev.kubeone.model.manifest.LoggingConfig;
import dev.kubeone.model.manifest.MachineController;
import dev.kubeone.model.manifest.NodeSet;
import dev.kubeone.model.manifest.OperatingSystemManager;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.manifest.Proxy;
import dev.kubeone.model.manifest.RegistryConfiguration;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.manifest.SystemPackages;
import dev.kubeone.model.manifest.TlsCipherSuites;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.manifest.Versions;
import java.util.List;

/** Fields of {@link KubeOneCluster} and of its small blocks. */
public final class ClusterFields {
    public static final String API_VERSION = "kubeone.k8c.io/v1beta2";
    public static final String KIND = "KubeOneCluster";

    static final Field<String> API_VERSION_FIELD = Field.of(
                    "apiVersion", new Choice(List.of(API_VERSION)), "Version of the manifest format.")
            .must()
            .like(API_VERSION);
    static final Field<String> KIND_FIELD = Field.of("kind", new Choice(List.of(KIND)), "Kind of the document.")
            .must()
            .like(KIND);
    static final Field<String> NAME =
            text("name", TextCheck.CLUSTER_NAME, "Name of the cluster.").must().like("demo");
    static final Field<String> SITE = text(
                    "site",
                    TextCheck.LABEL_NAME,
                    "Site whose workers manage the cluster, as in their `KUBEONE_SITE`. Not available in KubeOne.")
            .like("berlin");

    static final Field<List<String>> BACKUP_RECIPIENTS = Kinds.texts(
                    "backupRecipients",
                    TextCheck.AGE_RECIPIENT,
                    "Public keys for which backups are encrypted. If empty, the cluster keeps those that it has. Not available in KubeOne.")
            .like("[age1ydj97npncsx472cq0729qts2xlz7lkagfnfvcatv560xrtrp33ys9wzmh4]");

    static final Field<List<HostConfig>> CONTROL_PLANE_HOSTS = Field.of(
            "hosts",
            new ListOf<>(HostFields.CONTROL_PLANE),
            "Control plane hosts. Use an odd number, because etcd requires a quorum.");
    static final Field<List<NodeSet>> NODE_SETS = Field.of(
            "nodeSets",
            new ListOf<>(NodeSetFields.SHAPE),
            "Control plane machines to provision at the cloud provider, as an alternative to `hosts`.");
    static final Field<ControlPlane> CONTROL_PLANE = Field.of(
                    "controlPlane",
                    Kinds.shape(
                            "control plane",
                            v -> new ControlPlane(v.get(CONTROL_PLANE_HOSTS), v.get(NODE_SETS)),
                            CONTROL_PLANE_HOSTS,
                            NODE_SETS),
                    "Hosts that run the control plane and etcd.")
            .must();
    static final Field<List<HostConfig>> WORKER_HOSTS =
            Field.of("hosts", new ListOf<>(HostFields.WORKER), "Static worker hosts.");
    static final Field<StaticWorkers> STATIC_WORKERS = Field.of(
            "staticWorkers",
            Kinds.shape("static workers", v -> new StaticWorkers(v.get(WORKER_HOSTS)), WORKER_HOSTS),
            "Pre-existing worker hosts.");

    static final Field<String> ENDPOINT_HOST = text(
                    "host", TextCheck.ADDRESS, "Address of the API server, usually a load balancer.")
            .orDerived("`virtualIP`, or else `publicAddress` of the first control plane")
            .like("k8s.example.com");
    static final Field<Integer> ENDPOINT_PORT = Field.of(
                    "port", new WholeNumber(NumberCheck.PORT), "TCP port of the API server at that address.")
            .or(ApiEndpoint.API_SERVER_PORT, "6443, or 8443 with `virtualIP`");
    static final Field<String> VIRTUAL_IP = text(
                    "virtualIP",
                    TextCheck.IPV4_ADDRESS,
                    "Unused address in the subnet of the control planes. They run keepalived and haproxy to serve the API at it.")
            .like("192.0.2.100");
    static final Field<List<String>> ALTERNATIVE_NAMES = texts(
                    "alternativeNames",
                    TextCheck.CERTIFICATE_NAME,
                    "Additional DNS names and IP addresses for the API server certificate.")
            .like("[api.internal.example.com]");
    static final Field<Integer> SHUTDOWN_DELAY = Kinds.number(
                    "shutdownDelaySeconds",
                    NumberCheck.SHUTDOWN_DELAY,
                    "How long a stopping API server keeps serving while `/readyz` fails. It must exceed the time that the load balancer needs to notice.")
            .orDerived(
                    "20 on `aws` and `azure`; 15 on `digitalocean`, `gce`, `hetzner` and `openstack`; otherwise, or with `virtualIP`, 8")
            .like("15");
    static final Field<Boolean> WATCHDOG = flag(
                    "watchdog",
                    "Run a service on each control plane that disconnects the clients of its API server if that server has failed.")
            .or(true);
    static final Field<ApiEndpoint> API_ENDPOINT = Field.of(
            "apiEndpoint",
            Kinds.shape(
                    "API endpoint",
                    v -> new ApiEndpoint(
                            v.get(ENDPOINT_HOST),
                            v.given(ENDPOINT_PORT) || v.get(VIRTUAL_IP).isEmpty()
                                    ? v.get(ENDPOINT_PORT)
                                    : ApiEndpoint.BUILT_IN_PORT,
                            v.get(ALTERNATIVE_NAMES),
                            v.get(VIRTUAL_IP),
                            v.get(SHUTDOWN_DELAY),
                            // The default is not stored, so that the digests of existing manifests stay the same.
                            v.get(WATCHDOG) ? null : Boolean.FALSE),
                    ENDPOINT_HOST,
                    ENDPOINT_PORT,
                    ALTERNATIVE_NAMES,
                    VIRTUAL_IP,
                    SHUTDOWN_DELAY,
                    WATCHDOG),
            "Endpoint that clients and nodes use to reach the API server.");

    static final Field<CloudProvider> CLOUD_PROVIDER = Field.of(
                    "cloudProvider", ProviderFields.SHAPE, "Cloud provider of the hosts. Exactly one must be set.")
            .like("{none: {}}");

    static final Field<String> KUBERNETES = text("kubernetes", TextCheck.VERSION, "Kubernetes version to install.")
            .must()
            .like(KubernetesReleases.bundled().defaultVersion());
    static final Field<Versions> VERSIONS = Field.of(
                    "versions",
                    Kinds.shape(
                            "versions", v -> new Versions(KubernetesVersion.trimmed(v.get(KUBERNETES))), KUBERNETES),
                    "Versions to install.")
            .must()
            .like("{kubernetes: " + KubernetesReleases.bundled().defaultVersion() + "}");

    static final Field<ContainerRuntime> CONTAINER_RUNTIME =
            Field.of("containerRuntime", ContainerRuntimeFields.SHAPE, "Container runtime settings.");
    static final Field<ClusterNetwork> CLUSTER_NETWORK =
            Field.of("clusterNetwork", NetworkFields.SHAPE, "Cluster network settings.");

    static final Field<String> HTTP =
            text("http", TextCheck.PROXY_URL, "Proxy for HTTP.").like("http://proxy.example.com:3128");
    static final Field<String> HTTPS =
            text("https", TextCheck.PROXY_URL, "Proxy for HTTPS.").like("http://proxy.example.com:3128");
    static final Field<String> NO_PROXY = text(
                    "noProxy",
                    TextCheck.NO_PROXY,
                    "Destinations that bypass the proxy. If a proxy is set, loopback, the service domain, and the"
                            + " pod and service subnets are prepended.")
            .like("192.168.0.0/16,.example.com");
    static final Field<String> PROXY_USERNAME = Field.of(
                    "username", Kinds.SECRET, "Reference to the username for both proxies.")
            .like("env:PROXY_USER");
    static final Field<String> PROXY_PASSWORD = Field.of(
                    "password", Kinds.SECRET, "Reference to the password for both proxies.")
            .like("env:PROXY_PASSWORD");
    static final Field<Proxy> PROXY = Field.of(
            "proxy",
            Kinds.shape(
                    "proxy",
                    v -> new Proxy(
                            v.get(HTTP), v.get(HTTPS), v.get(NO_PROXY), v.get(PROXY_USERNAME), v.get(PROXY_PASSWORD)),
                    HTTP,
                    HTTPS,
                    NO_PROXY,
                    PROXY_USERNAME,
                    PROXY_PASSWORD),
            "Proxy settings for the hosts.");

    static final Field<Addons> ADDONS =
            Field.of("addons", AddonFields.SHAPE, "Built-in and user-provided Kubernetes manifests to apply.");

    static final Field<Boolean> CONFIGURE_REPOSITORIES =
            flag("configureRepositories", "Configure package repositories on the hosts. True if the block is omitted.");
    static final Field<SystemPackages> SYSTEM_PACKAGES = Field.of(
                    "systemPackages",
                    Kinds.shape(
                            "system packages",
                            v -> new SystemPackages(v.get(CONFIGURE_REPOSITORIES)),
                            CONFIGURE_REPOSITORIES),
                    "Package repository settings.")
            .or(new SystemPackages(true), "`{configureRepositories: true}`");

    static final Field<String> OVERWRITE_REGISTRY = text(
                    "overwriteRegistry", TextCheck.REGISTRY, "Registry to pull all images from.")
            .like("registry.example.com:5000");
    static final Field<Boolean> INSECURE_REGISTRY =
            flag("insecureRegistry", "Allow plain HTTP or an untrusted certificate for this registry.");
    static final Field<RegistryConfiguration> REGISTRY_CONFIGURATION = Field.of(
            "registryConfiguration",
            Kinds.shape(
                    "registry configuration",
                    v -> new RegistryConfiguration(v.get(OVERWRITE_REGISTRY), v.get(INSECURE_REGISTRY)),
                    OVERWRITE_REGISTRY,
                    INSECURE_REGISTRY),
            "Overrides the registry for all images.");

    static final Field<Features> FEATURES = Field.of("features", FeatureFields.SHAPE, "Optional cluster features.");

    static final Field<PackageSources> PACKAGE_SOURCES = Field.of(
            "packageSources",
            PackageSourcesFields.SHAPE,
            "Download locations for packages and binaries. Not available in KubeOne.");

    static final Field<KubeletConfig> KUBELET_CONFIG = Field.of(
            "kubeletConfig", KubeletFields.SHAPE, "Kubelet settings for all hosts. Per-host settings take precedence.");
    static final Field<List<DynamicWorker>> DYNAMIC_WORKERS = Field.of(
            "dynamicWorkers", new ListOf<>(DynamicWorkerFields.SHAPE), "Workers provisioned by machine-controller.");
    static final Field<MachineController> MACHINE_CONTROLLER =
            Field.of("machineController", TrustFields.CONTROLLER, "machine-controller settings.");
    static final Field<OperatingSystemManager> OPERATING_SYSTEM_MANAGER =
            Field.of("operatingSystemManager", TrustFields.SYSTEM_MANAGER, "operating-system-manager settings.");
    static final Field<String> CA_BUNDLE =
            Field.of("caBundle", new Block(TextCheck.CERTIFICATES), "Deprecated. Use `certificateAuthority.bundle`.");
    static final Field<CertificateAuthority> CERTIFICATE_AUTHORITY = Field.of(
            "certificateAuthority",
            TrustFields.AUTHORITY,
            "Trusted CA certificates and the validity periods of cluster certificates.");
    static final Field<List<HelmRelease>> HELM_RELEASES = Field.of(
            "helmReleases", new ListOf<>(HelmFields.SHAPE), "Helm releases to manage, deployed in the order listed.");
    static final Field<LoggingConfig> LOGGING_CONFIG =
            Field.of("loggingConfig", ComponentFields.LOGGING, "Container log rotation settings.");
    static final Field<TlsCipherSuites> TLS_CIPHER_SUITES =
            Field.of("tlsCipherSuites", ComponentFields.SUITES, "TLS cipher suites per component.");
    static final Field<ControlPlaneComponents> CONTROL_PLANE_COMPONENTS =
            Field.of("controlPlaneComponents", ComponentFields.COMPONENTS, "Settings for control plane components.");
    static final Field<DrainPolicy> DRAIN = Field.of(
            "drain", DrainFields.SHAPE, "Controls how nodes are drained before maintenance. Not available in KubeOne.");

    static final Field<UpgradePolicy> UPGRADE = Field.of(
            "upgrade",
            UpgradeFields.SHAPE,
            "Controls how upgrades, patches and reboots are rolled out. Not available in KubeOne.");
    static final Field<HostPolicy> HOST_POLICY = Field.of(
            "hostPolicy",
            HostPolicyFields.SHAPE,
            "Controls how host configuration that conflicts with Kubernetes is handled. Not available in "
                    + "KubeOne.");

    /** The whole manifest. */
    public static final Shape<KubeOneCluster> SHAPE = Kinds.shape(
            "manifest",
            ClusterFields::cluster,
            API_VERSION_FIELD,
            KIND_FIELD,
            NAME,
            CONTROL_PLANE,
            STATIC_WORKERS,
            API_ENDPOINT,
            CLOUD_PROVIDER,
            VERSIONS,
            CONTAINER_RUNTIME,
            CLUSTER_NETWORK,
            PROXY,
            ADDONS,
            SYSTEM_PACKAGES,
            REGISTRY_CONFIGURATION,
            FEATURES,
            PACKAGE_SOURCES,
            KUBELET_CONFIG,
            DYNAMIC_WORKERS,
            MACHINE_CONTROLLER,
            OPERATING_SYSTEM_MANAGER,
            CA_BUNDLE,
            CERTIFICATE_AUTHORITY,
            HELM_RELEASES,
            LOGGING_CONFIG,
            TLS_CIPHER_SUITES,
            CONTROL_PLANE_COMPONENTS,
            DRAIN,
            UPGRADE,
            HOST_POLICY,
            CustomizationFields.JOURNALD,
            CustomizationFields.KUBEADM,
            CustomizationFields.FILES,
            HookFields.HOOKS,
            BACKUP_RECIPIENTS,
            SITE);

    private ClusterFields() {}

    private static KubeOneCluster cluster(Values v) {
        return new KubeOneCluster(
                v.get(API_VERSION_FIELD),
                v.get(KIND_FIELD),
                v.get(NAME),
                v.get(CONTROL_PLANE),
                v.get(STATIC_WORKERS),
                v.get(API_ENDPOINT),
                v.get(CLOUD_PROVIDER),
                v.get(VERSIONS),
                v.get(CONTAINER_RUNTIME),
                v.get(CLUSTER_NETWORK),
                v.get(PROXY),
                v.get(ADDONS),
                v.get(SYSTEM_PACKAGES),
                v.get(REGISTRY_CONFIGURATION),
                v.get(FEATURES),
                v.get(PACKAGE_SOURCES),
                v.get(KUBELET_CONFIG),
                v.get(DYNAMIC_WORKERS),
                v.get(MACHINE_CONTROLLER),
                v.get(OPERATING_SYSTEM_MANAGER),
                v.get(CA_BUNDLE),
                v.get(CERTIFICATE_AUTHORITY),
                v.get(HELM_RELEASES),
                v.get(LOGGING_CONFIG),
                v.get(TLS_CIPHER_SUITES),
                v.get(CONTROL_PLANE_COMPONENTS),
                v.get(DRAIN),
                v.get(UPGRADE),
                v.get(HOST_POLICY),
                v.get(CustomizationFields.JOURNALD),
                v.get(CustomizationFields.KUBEADM),
                v.get(CustomizationFields.FILES),
                v.get(HookFields.HOOKS),
                v.get(BACKUP_RECIPIENTS),
                v.get(SITE));
    }
}
