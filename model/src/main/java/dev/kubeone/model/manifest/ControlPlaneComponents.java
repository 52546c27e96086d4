package dev.kubeone.model.manifest;

import dev.kubeone.catalog.releases.KubernetesReleases;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Settings for control plane components. They take precedence over the built-in settings. */
public record ControlPlaneComponents(Component controllerManager, Component scheduler, Component apiServer, Etcd etcd) {
    static final ControlPlaneComponents DEFAULTS =
            new ControlPlaneComponents(Component.DEFAULTS, Component.DEFAULTS, Component.DEFAULTS, Etcd.DEFAULTS);

    public ControlPlaneComponents {
        controllerManager = controllerManager == null ? Component.DEFAULTS : controllerManager;
        scheduler = scheduler == null ? Component.DEFAULTS : scheduler;
        apiServer = apiServer == null ? Component.DEFAULTS : apiServer;
        etcd = etcd == null ? Etcd.DEFAULTS : etcd;
    }

    /** Returns the components by the name of their field. */
    public Map<String, PodSettings> byField() {
        return new TreeMap<>(Map.of(
                "apiServer", apiServer, "controllerManager", controllerManager, "scheduler", scheduler, "etcd", etcd));
    }

    /** Returns the name of the binary, container and static pod for a key of {@link #byField}. */
    public static String program(String field) {
        return switch (field) {
            case "apiServer" -> "kube-apiserver";
            case "controllerManager" -> "kube-controller-manager";
            case "scheduler" -> "kube-scheduler";
            default -> field;
        };
    }

    /** The API server, the controller manager or the scheduler. */
    public record Component(
            Map<String, String> flags,
            Map<String, Boolean> featureGates,
            List<NamedValue> extraArgs,
            List<NamedValue> extraEnvs,
            List<Volume> extraVolumes,
            List<Patch> patches)
            implements PodSettings {
        static final Component DEFAULTS = new Component(Map.of(), Map.of(), List.of(), List.of(), List.of(), List.of());

        public Component {
            flags = flags == null ? Map.of() : Sorted.copyOf(flags);
            featureGates = featureGates == null ? Map.of() : Sorted.copyOf(featureGates);
            extraArgs = extraArgs == null ? List.of() : List.copyOf(extraArgs);
            extraEnvs = extraEnvs == null ? List.of() : List.copyOf(extraEnvs);
            extraVolumes = extraVolumes == null ? List.of() : List.copyOf(extraVolumes);
            patches = patches == null ? List.of() : List.copyOf(patches);
        }
    }

    /**
     * @param quotaBackendBytes the maximum database size, or null for the etcd default
     * @param autoCompactionRetention how much history to retain, or "" to rely on compaction by the API server
     * @param autoCompactionMode {@code periodic}, {@code revision}, or ""
     * @param version such as {@code 3.6.11}, or "" for the one that kubeadm selects
     */
    @RecordBuilder
    public record Etcd(
            @Nullable Long quotaBackendBytes,
            String autoCompactionRetention,
            String autoCompactionMode,
            String version,
            Map<String, String> flags,
            List<NamedValue> extraArgs,
            List<NamedValue> extraEnvs,
            List<Volume> extraVolumes,
            List<Patch> patches)
            implements PodSettings {
        static final Etcd DEFAULTS = new Etcd(null, "", "", "", Map.of(), List.of(), List.of(), List.of(), List.of());

        public Etcd {
            version = version == null ? "" : version;
            flags = flags == null ? Map.of() : Sorted.copyOf(flags);
            extraArgs = extraArgs == null ? List.of() : List.copyOf(extraArgs);
            extraEnvs = extraEnvs == null ? List.of() : List.copyOf(extraEnvs);
            extraVolumes = extraVolumes == null ? List.of() : List.copyOf(extraVolumes);
            patches = patches == null ? List.of() : List.copyOf(patches);
        }

        /** The image tag of {@link #version}, if that Kubernetes version ships the same minor release of etcd. */
        public Optional<String> imageTag(String kubernetes) {
            var plain = version.replaceFirst("^v", "");
            return KubernetesReleases.bundled()
                    .of(kubernetes)
                    .map(release -> release.etcd().substring(0, release.etcd().lastIndexOf('.') + 1))
                    .filter(plain::startsWith)
                    .map(minor -> plain.contains("-") ? plain : plain + "-0");
        }
    }
}
