package dev.kubeone.manifests.templates;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.manifests.credentials.CredentialCatalog;
import dev.kubeone.manifests.gotemplate.Go;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.Cidr;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The template variables, with the same names and types as in KubeOne. Catalog components, and addons that replace them,
 * also have {@code .Images}.
 */
public final class TemplateData {
    /** The key of the cluster CA in {@code .Certificates}. */
    public static final String AUTHORITY = "KubernetesCA";

    /** Where pods mount the CA bundle. */
    public static final String BUNDLE_DIRECTORY = "/etc/kubeone/certs";

    /** The name of the bundle that KubeOne's addons expect. */
    public static final String BUNDLE_FILE = "ca-certificates.crt";

    private static final String NODE_LOCAL_DNS = "169.254.20.10";
    private static final Pattern IPV4 = Pattern.compile("(\\d+)[.](\\d+)[.]\\d+[.]\\d+");

    private final KubeOneCluster manifest;
    private final CloudData cloud;
    private final Go.Struct config;
    private final Go.Struct internalImages;

    private TemplateData(KubeOneCluster manifest, CloudData cloud) {
        this.manifest = manifest;
        this.cloud = cloud;
        this.config = ConfigTree.of(manifest, cloud);
        this.internalImages = Go.Struct.of(Map.of("Get", InternalImages.get(manifest)));
    }

    /** The data for the user's addons. */
    public static TemplateData ofAddons(KubeOneCluster manifest, CloudData cloud) {
        return new TemplateData(manifest, cloud.withDefaults(manifest));
    }

    /** The data for catalog components, which get the secrets that they read separately. */
    public static TemplateData ofComponents(KubeOneCluster manifest) {
        return new TemplateData(manifest, CloudData.hidden(manifest, "sealed"));
    }

    public Templates addon(UserAddon addon, TemplateInputs inputs) {
        var root = root(inputs);
        root.put("Params", withDefaults(addon.name(), inputs.parameters()));
        ComponentCatalog.bundled().called(addon.name()).ifPresent(component -> root.put("Images", images(component)));
        var environment = new TreeMap<String, Object>();
        addon.files().values().stream()
                .flatMap(TemplateFunctions::variables)
                .forEach(name -> environment.put(name, ""));
        environment.putAll(inputs.below(TemplateInputs.ENVIRONMENT));
        var functions = TemplateFunctions.of(manifest, BUNDLE_DIRECTORY + "/" + BUNDLE_FILE, environment);
        return Templates.of(addon.files(), Go.Struct.of(root), functions);
    }

    /** @param read the cloud provider values that the component reads */
    public Templates component(Component component, TemplateInputs inputs, Map<String, Object> read) {
        var root = root(inputs);
        root.put("Images", images(component));
        root.putAll(read);
        var functions = TemplateFunctions.of(manifest, BUNDLE_DIRECTORY + "/ca-bundle.pem", Map.of());
        return Templates.of(component.manifests(), Go.Struct.of(root), functions);
    }

    private Map<String, Object> root(TemplateInputs inputs) {
        var root = new TreeMap<String, Object>();
        root.put("Config", config);
        root.put("Params", inputs.parameters());
        root.put("Credentials", credentials(inputs));
        root.put("CustomCredentials", inputs.below("CustomCredentials/"));
        root.put("Certificates", certificates(inputs.authority()));
        root.put("Resources", resources());
        root.put("InternalImages", internalImages);
        root.put("RegistryCredentials", RegistryValues.credentials(manifest, cloud));
        root.put("CalicoIptablesBackend", hasNftables() ? "NFT" : "Auto");
        addCloud(root);
        return root;
    }

    private void addCloud(Map<String, Object> root) {
        var machines = Boolean.TRUE.equals(manifest.machineController().deploy());
        var systems = Boolean.TRUE.equals(manifest.operatingSystemManager().deploy());
        var environment = ControllerCredentials.of(manifest).environment();
        root.put("CredentialsCCM", cloud.controller());
        root.put("CredentialsCCMHash", cloud.controllerHash());
        root.put("CCMClusterName", manifest.name());
        root.put("DeployCSIAddon", AddonNames.hasDriver(manifest));
        root.put("SnapshotterWebhookFailurePolicy", "Fail");
        root.put("MachineControllerCredentialsEnvVars", machines ? environment : "");
        root.put("MachineControllerCredentialsHash", cloud.machineHash());
        root.put("OperatingSystemManagerEnabled", systems);
        root.put("OperatingSystemManagerCredentialsEnvVars", systems ? environment : "");
        root.put("OperatingSystemManagerCredentialsHash", systems ? cloud.machineHash() : "");
        // No supported Kubernetes release has in-tree volume plugins to migrate from.
        root.put("CSIMigration", false);
        root.put("CSIMigrationFeatureGates", "");
    }

    private boolean hasNftables() {
        var systems = OsCatalog.shipped().families().stream()
                .flatMap(family -> family.kubeOne().nftables().stream())
                .toList();
        return manifest.controlPlane().hosts().stream().anyMatch(host -> systems.contains(host.operatingSystem()));
    }

    /** On Hetzner, Canal uses the private network unless a parameter selects an interface. */
    private Map<String, Object> withDefaults(String addon, Map<String, ?> given) {
        var parameters = new TreeMap<String, Object>(given);
        if (addon.equals("cni-canal") && manifest.cloudProvider().hetzner() != null && !given.containsKey("IFACE")) {
            parameters.putIfAbsent("IFACE_REGEX", "en|eth1");
        }
        return parameters;
    }

    private Go.ClosedMap images(Component component) {
        return new Go.ClosedMap(component.images(
                manifest.versions().kubernetes(),
                manifest.registryConfiguration().overwriteRegistry()));
    }

    private static Go.ClosedMap credentials(TemplateInputs inputs) {
        var credentials = inputs.below("Credentials/");
        CredentialCatalog.bundled().names().forEach(name -> credentials.putIfAbsent(name, Go.Marker.NIL));
        return new Go.ClosedMap(credentials);
    }

    private static Go.ClosedMap certificates(Object authority) {
        var notIssued = Go.Unavailable.because(
                "is not available because the CA key never leaves the control plane hosts",
                "Issue the certificate in the cluster, for example with cert-manager, or remove this copy to use the"
                        + " built-in component");
        var certificates = new TreeMap<String, Object>(Map.of(AUTHORITY, authority));
        for (var server : List.of(
                "MachineControllerWebhook", "MetricsServer", "OSMWebhook", "CSIWebhook", "CSIMigrationWebhook")) {
            certificates.put(server + "Cert", notIssued);
            certificates.put(server + "Key", notIssued);
        }
        return new Go.ClosedMap(certificates);
    }

    private Go.ClosedMap resources() {
        var resources = new TreeMap<String, Object>(Map.of(
                "MachineControllerName", "machine-controller",
                "MachineControllerNameSpace", "kube-system",
                "MachineControllerWebhookName", "machine-controller-webhook",
                "OperatingSystemManagerName", "operating-system-manager",
                "OperatingSystemManagerNamespace", "kube-system",
                "OperatingSystemManagerWebhookName", "operating-system-manager-webhook",
                "KubeletImageRepository", "quay.io/kubermatic/kubelet",
                "NodeLocalDNSVirtualIP", NODE_LOCAL_DNS,
                "CABundleSSLCertFilePath", BUNDLE_DIRECTORY + "/" + BUNDLE_FILE));
        var network = manifest.clusterNetwork();
        Cidr.parse(network.serviceSubnet()).ifPresent(subnet -> {
            var usual = manifest.features().nodeLocalDNS().deploy() ? NODE_LOCAL_DNS : subnet.ipv4At(10);
            resources.put(
                    "ClusterDNS", network.clusterDNS().isEmpty() ? usual : String.join(",", network.clusterDNS()));
            resources.put("CiliumNodeLocalDNSVirtualIP", NODE_LOCAL_DNS + "," + subnet.ipv4At(10));
        });
        resources.put("PrivateAddressRegex", privateAddressRegex());
        return new Go.ClosedMap(resources);
    }

    /**
     * Where hosts have a public and a private interface, a machine registers with its public address until the cloud
     * controller manager replaces it. Returns a pattern for the /16 of the control plane there, and otherwise "".
     */
    private String privateAddressRegex() {
        var provider = manifest.cloudProvider();
        var twoInterfaces = provider.digitalocean() != null
                || (provider.hetzner() != null
                        && !provider.hetzner().networkID().isEmpty());
        return manifest.controlPlane().hosts().stream()
                .filter(host -> twoInterfaces && !manifest.clusterNetwork().dualStack())
                .map(host -> IPV4.matcher(host.privateAddress()))
                .filter(Matcher::matches)
                .map(address -> "^" + address.group(1) + "[.]" + address.group(2) + "[.]")
                .distinct()
                .sorted()
                .collect(Collectors.joining("|"));
    }
}
