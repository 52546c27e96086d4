package dev.kubeone.manifests.templates;

import dev.kubeone.manifests.gotemplate.Go;
import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds the methods of KubeOne's types to {@code .Config}, and the fields that a manifest does not have. */
final class ConfigMethods {
    private final KubeOneCluster manifest;
    private final Map<String, Go.Callable> withArguments;
    private int hosts;

    ConfigMethods(KubeOneCluster manifest) {
        this.manifest = manifest;
        this.withArguments = TemplateFunctions.methods(manifest);
    }

    /** @param members those of the section at the path, by their Go names; modified in place */
    void add(String path, Map<String, Object> members) {
        switch (path) {
            case "" -> cluster(members);
            case "controlPlane.hosts.*", "staticWorkers.hosts.*" -> host(members);
            case "cloudProvider" -> provider(members);
            case "clusterNetwork" -> network(members);
            case "containerRuntime" -> runtime(members);
            case "registryConfiguration" -> registry(members);
            case "tlsCipherSuites" -> members.replaceAll((name, suites) -> suites(suites));
            case "versions" -> {
                var version = manifest.versions().kubernetes();
                members.put("KubernetesMajorMinorVersion", "v" + version.substring(0, version.lastIndexOf('.')));
            }
            case "features" ->
                members.put("WebhookAuditLog", new Go.Struct(Map.of("Enable", false), () -> "null", true));
            default -> {}
        }
    }

    /** Control plane hosts come first. The first is the leader unless the manifest selects another. */
    private void host(Map<String, Object> members) {
        if (hosts == 0 && manifest.controlPlane().hosts().stream().noneMatch(HostConfig::isLeader)) {
            members.put("IsLeader", true);
        }
        members.put("ID", hosts++);
    }

    private static Object suites(Object suites) {
        return Go.isTrue(suites)
                ? suites
                : Go.Unavailable.because("has no default here", "Set it under tlsCipherSuites in the manifest");
    }

    private void cluster(Map<String, Object> members) {
        var controlPlane = list(members(members.get("ControlPlane")).get("Hosts"));
        var byRole = controlPlane.stream()
                .collect(Collectors.partitioningBy(
                        host -> Boolean.TRUE.equals(members(host).get("IsLeader"))));
        var leader = list(byRole.get(true)).stream().findFirst().orElse(Go.Marker.NIL);
        members.put("Leader", leader);
        members.put("Followers", list(byRole.get(false)));
        // Rendering is deterministic.
        members.put("RandomHost", leader);
        members.put("CABundle", manifest.certificateAuthority().bundle());
        members.put("AssetConfiguration", assets());
        members.put("Addons", addons(members(members.get("Addons")), list(members.get("HelmReleases"))));
        callable(members, "IsManagedNode");
    }

    /** KubeOne lists addons and Helm releases together. */
    private Go.Struct addons(Map<String, Object> written, List<Object> releases) {
        var members = new TreeMap<>(written);
        var addons = list(written.get("Addons"));
        var entries = new ArrayList<Object>();
        addons.forEach(addon -> entries.add(entry(addon, "Addon")));
        releases.forEach(release -> entries.add(entry(release, "HelmRelease")));
        var enabled = !entries.isEmpty() || !manifest.addons().path().isEmpty();
        members.putAll(Map.of(
                "Addons", entries, "Enabled", enabled, "DeclaredAddonsOnly", addons, "OnlyHelmReleases", releases));
        return new Go.Struct(
                members, () -> GoJson.of(Map.of("path", manifest.addons().path(), "addons", entries)), !enabled);
    }

    private static Go.Struct entry(Object value, String kind) {
        var members = new TreeMap<>(members(value));
        members.putAll(Map.of("Addon", Go.Marker.NIL, "HelmRelease", Go.Marker.NIL));
        members.put(kind, value);
        var field = kind.equals("Addon") ? "addon" : "helmRelease";
        return new Go.Struct(members, () -> GoJson.of(Map.of(field, value)), false);
    }

    private Go.Struct assets() {
        var registry = manifest.registryConfiguration().overwriteRegistry();
        var dns = manifest.features().coreDNS().imageRepository();
        var members = new TreeMap<String, Object>();
        Map.of(
                        "Kubernetes",
                        registry,
                        "Etcd",
                        registry,
                        "MetricsServer",
                        registry,
                        "Pause",
                        "",
                        "CoreDNS",
                        dns.isEmpty() ? registry : dns)
                .forEach((name, repository) ->
                        members.put(name, Go.Struct.of(Map.of("ImageRepository", repository, "ImageTag", ""))));
        List.of("CNI", "NodeBinaries", "Kubectl").forEach(name -> members.put(name, Go.Struct.of(Map.of("URL", ""))));
        return Go.Struct.of(members);
    }

    private void provider(Map<String, Object> members) {
        var name = manifest.cloudProvider().name();
        var wasInTree = Set.of("aws", "azure", "gce", "openstack", "vsphere").contains(name);
        members.put("CloudProviderName", name);
        members.put("MachineControllerCloudProvider", name.replace("vmwareCloudDirector", "vmware-cloud-director"));
        members.put("OriginalInTreeCloudProvider", wasInTree);
        members.put(
                "CloudProviderInTree", wasInTree && !manifest.cloudProvider().external());
    }

    private void network(Map<String, Object> members) {
        members.put("HasIPv4", manifest.clusterNetwork().ipFamily().contains(ClusterNetwork.IPV4));
        members.put("HasIPv6", manifest.clusterNetwork().hasIpv6());
        if (!manifest.clusterNetwork().hasIpv6()) {
            members.put("NodeCIDRMaskSizeIPv6", new Go.Pointer(Go.Marker.NIL));
        }
        callable(members, "NthServiceSubnetIP");
    }

    private void runtime(Map<String, Object> members) {
        members.put("String", "containerd");
        members.put("ConfigPath", "/etc/containerd/config.toml");
        members.put("CRISocket", "/run/containerd/containerd.sock");
        members.put("MachineControllerFlags", RegistryValues.flags(manifest));
    }

    private void registry(Map<String, Object> members) {
        var registry = manifest.registryConfiguration();
        members.put("InsecureRegistryAddress", registry.insecureRegistry() ? registry.overwriteRegistry() : "");
        callable(members, "ImageRegistry");
    }

    private void callable(Map<String, Object> members, String name) {
        members.put(name, Objects.requireNonNull(withArguments.get(name)));
    }

    private static Map<String, Object> members(@Nullable Object struct) {
        return struct instanceof Go.Struct section ? section.members() : Map.of();
    }

    private static List<Object> list(@Nullable Object value) {
        return value instanceof List<?> list ? List.copyOf(list) : List.of();
    }
}
