package dev.kubeone.steps.kubeadm;

import dev.kubeone.model.manifest.ControlPlaneComponents.Component;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.apiserver.AdmissionConfiguration;
import dev.kubeone.steps.apiserver.ApiServerFeature;
import dev.kubeone.steps.apiserver.ApiServerFeatures;
import dev.kubeone.steps.render.Yaml;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The flags and mounts of the control plane components. Flags set in the manifest take precedence. */
public final class ComponentArguments {
    static final String NODE_RESTRICTION = "NodeRestriction";

    private static final int USUAL_NODE_MASK = 24;
    /** How long a stopping API server keeps serving while it reports not ready to load balancers. */
    private static final String SHUTDOWN_DELAY = "8s";

    /**
     * The grace period for watches after that delay. Without it, the API server waits a minute for open watches and is
     * killed while waiting.
     */
    private static final String SHUTDOWN_WATCHES = "10s";

    private final KubeOneCluster manifest;

    ComponentArguments(KubeOneCluster manifest) {
        this.manifest = manifest;
    }

    List<Map<String, String>> apiServer() {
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
                SHUTDOWN_DELAY,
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
    List<Map<String, Object>> apiServerVolumes() {
        var mounts = ApiServerFeatures.wanted(manifest).flatMap(feature -> feature.mounts(manifest));
        var admission = AdmissionConfiguration.wanted(manifest)
                ? Stream.of(new ApiServerFeature.Mount("admission", AdmissionConfiguration.FOLDER, true, "Directory"))
                : Stream.<ApiServerFeature.Mount>of();
        return Stream.concat(mounts, admission)
                .map(mount -> volume(mount.name(), mount.path(), mount.readOnly(), mount.type()))
                .toList();
    }

    private static Map<String, Object> volume(String name, String path, boolean readOnly, String type) {
        return Yaml.fields()
                .put("name", name)
                .put("hostPath", path)
                .put("mountPath", path)
                .put("readOnly", readOnly)
                .put("pathType", type)
                .map();
    }

    List<Map<String, String>> controllerManager() {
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

    List<Map<String, String>> scheduler() {
        return own(
                new TreeMap<>(Map.of("profiling", "false")),
                manifest.controlPlaneComponents().scheduler());
    }

    List<Map<String, String>> etcd() {
        var arguments = new TreeMap<String, String>();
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
        return Yaml.arguments(arguments);
    }

    /** @param arguments default flags, which the component's flags in the manifest override */
    static List<Map<String, String>> own(Map<String, String> arguments, Component component) {
        var gates = component.featureGates().entrySet().stream()
                .map(gate -> gate.getKey() + "=" + gate.getValue())
                .collect(Collectors.joining(","));
        put(arguments, "feature-gates", gates);
        arguments.putAll(component.flags());
        return Yaml.arguments(arguments);
    }

    private static void put(Map<String, String> to, String flag, String value) {
        if (!value.isEmpty()) {
            to.put(flag, value);
        }
    }
}
