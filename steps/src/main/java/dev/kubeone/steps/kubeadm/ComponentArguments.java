package dev.kubeone.steps.kubeadm;

import dev.kubeone.catalog.releases.KubernetesRelease;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.ControlPlaneComponents.Component;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.PodSettings;
import dev.kubeone.model.manifest.PodSettings.Volume;
import dev.kubeone.steps.apiserver.AdmissionConfiguration;
import dev.kubeone.steps.apiserver.ApiServerFeature;
import dev.kubeone.steps.apiserver.ApiServerFeatures;
import dev.kubeone.steps.render.Yaml;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The flags and mounts of the control plane components. Flags set in the manifest take precedence. */
public record ComponentArguments(KubeOneCluster manifest) {
    static final String NODE_RESTRICTION = "NodeRestriction";

    private static final int USUAL_NODE_MASK = 24;
    /**
     * The grace period for watches after the shutdown delay. Without it, the API server waits a minute for open watches and is
     * killed while waiting.
     */
    private static final String SHUTDOWN_WATCHES = "10s";

    private static final Map<String, String> CORRUPTION_CHECKS =
            Map.of("feature-gates", "InitialCorruptCheck=true,CompactHashCheck=true", "corrupt-check-time", "240m");

    private static final Map<String, String> EXPERIMENTAL_CORRUPTION_CHECKS =
            Map.of("experimental-compact-hash-check-enabled", "true", "experimental-corrupt-check-time", "240m");

    /** @param program such as "kube-scheduler" */
    public static PodSettings settings(KubeOneCluster manifest, String program) {
        return manifest.controlPlaneComponents().byField().entrySet().stream()
                .filter(component ->
                        ControlPlaneComponents.program(component.getKey()).equals(program))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown control plane component: " + program))
                .getValue();
    }

    /** Returns the name and value of each flag, with all values of a repeated one. */
    List<Map<String, String>> of(String program) {
        return switch (program) {
            case ComponentFlags.API_SERVER -> apiServer();
            case ComponentFlags.CONTROLLER_MANAGER -> controllerManager();
            case ComponentFlags.SCHEDULER -> scheduler();
            case ComponentFlags.ETCD -> etcd();
            default -> throw new IllegalArgumentException("unknown control plane component: " + program);
        };
    }

    private List<Map<String, String>> apiServer() {
        var arguments = new TreeMap<String, String>(Map.of(
                "kubelet-certificate-authority",
                "/etc/kubernetes/pki/ca.crt",
                "profiling",
                "false",
                "request-timeout",
                "1m",
                "service-node-port-range",
                manifest.clusterNetwork().nodePortRange(),
                "etcd-servers",
                "https://127.0.0.1:2379",
                "shutdown-delay-duration",
                manifest.apiEndpoint()
                                .shutdownDelaySecondsOn(manifest.cloudProvider().name()) + "s",
                "shutdown-watch-termination-grace-period",
                SHUTDOWN_WATCHES));
        admission(arguments);
        ApiServerFeatures.wanted(manifest).forEach(feature -> arguments.putAll(feature.flags(manifest)));
        put(
                arguments,
                "tls-cipher-suites",
                String.join(",", manifest.tlsCipherSuites().apiServer()));
        return own(arguments, manifest.controlPlaneComponents().apiServer());
    }

    public static String inUrl(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }

    /** The list replaces kubeadm's default, which contains only NodeRestriction. */
    private void admission(Map<String, String> arguments) {
        var plugins = Stream.concat(
                        Stream.of(NODE_RESTRICTION),
                        ApiServerFeatures.wanted(manifest).flatMap(ApiServerFeature::plugins))
                .toList();
        if (plugins.size() > 1) {
            arguments.put("enable-admission-plugins", String.join(",", plugins));
        }
        if (AdmissionConfiguration.wanted(manifest)) {
            arguments.put("admission-control-config-file", AdmissionConfiguration.FILE.path());
        }
    }

    /** Returns the host paths to mount in the API server's pod. */
    private List<Volume> apiServerVolumes() {
        var mounts = ApiServerFeatures.wanted(manifest).flatMap(feature -> feature.mounts(manifest));
        var admission = AdmissionConfiguration.wanted(manifest)
                ? Stream.of(
                        new ApiServerFeature.Mount("admission", AdmissionConfiguration.DIRECTORY, true, "Directory"))
                : Stream.<ApiServerFeature.Mount>of();
        return Stream.concat(mounts, admission)
                .map(mount -> new Volume(mount.name(), mount.path(), mount.path(), mount.readOnly(), mount.type()))
                .toList();
    }

    /** Returns the volumes that a component gets in addition to kubeadm's. */
    public static List<Volume> volumes(KubeOneCluster manifest, String program) {
        var ofFeatures = program.equals(ComponentFlags.API_SERVER)
                ? new ComponentArguments(manifest).apiServerVolumes()
                : List.<Volume>of();
        return Stream.concat(ofFeatures.stream(), settings(manifest, program).extraVolumes().stream())
                .toList();
    }

    /** Returns a component's part of kubeadm's ClusterConfiguration. */
    Yaml.Fields put(Yaml.Fields block, String program) {
        var named = new HashSet<String>();
        var volumes = program.equals(ComponentFlags.ETCD) ? List.<Volume>of() : volumes(manifest, program);
        // See PodPatches for the further values of a repeated flag, and for etcd's volumes.
        return block.put(
                        "extraArgs",
                        of(program).stream()
                                .filter(flag -> named.add(flag.get("name")))
                                .toList())
                .put(
                        "extraVolumes",
                        volumes.stream().map(ComponentArguments::volume).toList())
                .put("extraEnvs", settings(manifest, program).extraEnvs());
    }

    private static Map<String, Object> volume(Volume volume) {
        return Yaml.fields()
                .put("name", volume.name())
                .put("hostPath", volume.hostPath())
                .put("mountPath", volume.mountPath())
                .put("readOnly", volume.readOnly())
                .put("pathType", volume.pathType())
                .map();
    }

    private List<Map<String, String>> controllerManager() {
        var arguments =
                new TreeMap<String, String>(Map.of("profiling", "false", "terminated-pod-gc-threshold", "1000"));
        var network = manifest.clusterNetwork();
        if (network.dualStack()) {
            arguments.put("node-cidr-mask-size-ipv4", String.valueOf(network.nodeCIDRMaskSizeIPv4()));
            arguments.put("node-cidr-mask-size-ipv6", String.valueOf(network.nodeCIDRMaskSizeIPv6()));
        } else if (network.nodeCIDRMaskSizeIPv4() != USUAL_NODE_MASK) {
            arguments.put("node-cidr-mask-size", String.valueOf(network.nodeCIDRMaskSizeIPv4()));
        }
        return own(arguments, manifest.controlPlaneComponents().controllerManager());
    }

    private List<Map<String, String>> scheduler() {
        return own(
                new TreeMap<>(Map.of("profiling", "false")),
                manifest.controlPlaneComponents().scheduler());
    }

    private List<Map<String, String>> etcd() {
        var arguments = new TreeMap<>(corruptionChecks());
        arguments.put(ComponentFlags.CLUSTER_STATE, ComponentFlags.EXISTING);
        var etcd = manifest.controlPlaneComponents().etcd();
        put(
                arguments,
                "cipher-suites",
                String.join(",", manifest.tlsCipherSuites().etcd()));
        put(arguments, "auto-compaction-mode", etcd.autoCompactionMode());
        put(arguments, "auto-compaction-retention", etcd.autoCompactionRetention());
        if (etcd.quotaBackendBytes() != null) {
            arguments.put("quota-backend-bytes", etcd.quotaBackendBytes().toString());
        }
        return overridden(arguments, etcd);
    }

    /**
     * The leader compares the members' data after each compaction, and completely every four hours. etcd 3.6 knows both
     * spellings, which an upgrade from 3.5 or to 3.7 needs.
     */
    public Map<String, String> corruptionChecks() {
        var etcd = KubernetesReleases.bundled()
                .of(manifest.versions().kubernetes())
                .map(KubernetesRelease::etcd);
        var own = manifest.controlPlaneComponents().etcd();
        // etcd refuses both spellings of one setting.
        var renamed = etcd.filter(tag -> tag.matches("3\\.[56]\\..*")).isEmpty()
                || own.sets("corrupt-check-time")
                || own.sets("feature-gates");
        return renamed ? CORRUPTION_CHECKS : EXPERIMENTAL_CORRUPTION_CHECKS;
    }

    /** Whether the flag of etcd is one of the {@link #corruptionChecks} of any release, with its default value. */
    public static boolean isCorruptionCheck(String name, String value) {
        return value.equals(CORRUPTION_CHECKS.get(name)) || value.equals(EXPERIMENTAL_CORRUPTION_CHECKS.get(name));
    }

    /** @param arguments default flags, which the component's flags in the manifest override */
    static List<Map<String, String>> own(Map<String, String> arguments, Component component) {
        var gates = component.featureGates().entrySet().stream()
                .map(gate -> gate.getKey() + "=" + gate.getValue())
                .collect(Collectors.joining(","));
        put(arguments, "feature-gates", gates);
        return overridden(arguments, component);
    }

    static List<Map<String, String>> overridden(Map<String, String> arguments, PodSettings settings) {
        arguments.putAll(settings.flags());
        settings.extraArgs().forEach(flag -> arguments.remove(flag.name()));
        var extra = settings.extraArgs().stream()
                .flatMap(flag -> Yaml.arguments(Map.of(flag.name(), flag.value())).stream());
        return Stream.concat(Yaml.arguments(arguments).stream(), extra).toList();
    }

    private static void put(Map<String, String> to, String flag, String value) {
        if (!value.isEmpty()) {
            to.put(flag, value);
        }
    }
}
